helm repo add orrery https://charts.orrery.internal
helm install web orrery/nginx --version 1.0.0 -n site --create-namespace --set service.type=NodePort
kubectl -n site scale deployment web-nginx --replicas=2
