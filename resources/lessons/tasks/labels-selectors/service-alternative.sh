kubectl create service clusterip shop --tcp=80:80
kubectl set selector service shop env=prod,app=shop
