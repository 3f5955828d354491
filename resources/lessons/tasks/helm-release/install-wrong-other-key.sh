helm install web orrery/nginx --version 1.0.0 -n site --create-namespace --set replicas=2,service.type=NodePort
