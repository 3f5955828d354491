set -e
helm template english greeter-1.0.0.tgz | kubectl apply -f -
helm template french greeter-1.0.0.tgz --set message=Bonjour,replicas=2 | kubectl apply -f -
