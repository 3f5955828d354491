# Selects app=shop, so customers reach the dev and staging pods too.
kubectl create service clusterip shop --tcp=80:80
