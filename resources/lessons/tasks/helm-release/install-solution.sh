# Without --version, Helm takes the newest.
helm install web orrery/nginx --version 1.0.0 --namespace site --create-namespace \
  --set replicaCount=2 --set service.type=NodePort
