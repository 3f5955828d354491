helm repo add orrery https://charts.orrery.internal
helm install web orrery/nginx -n site --create-namespace --set replicaCount=2,service.type=NodePort
