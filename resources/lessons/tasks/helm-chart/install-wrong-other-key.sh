helm install english greeter-1.0.0.tgz
helm install french greeter-1.0.0.tgz --set message=Bonjour,replicaCount=2
