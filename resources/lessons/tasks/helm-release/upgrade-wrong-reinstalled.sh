helm uninstall web -n site --wait
helm install web orrery/nginx --version 1.1.0 -n site --set replicaCount=3,service.type=NodePort
