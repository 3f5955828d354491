helm repo add orrery https://charts.orrery.internal
kubectl create namespace site
helm template web orrery/nginx --version 1.0.0 --set replicaCount=2,service.type=NodePort | kubectl -n site apply -f -
