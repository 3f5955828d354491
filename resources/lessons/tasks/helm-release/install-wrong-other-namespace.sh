helm install web orrery/nginx --version 1.0.0 --set replicaCount=2,service.type=NodePort
