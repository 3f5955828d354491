kubectl delete service web
kubectl create service nodeport web --tcp=80 --node-port=30080
