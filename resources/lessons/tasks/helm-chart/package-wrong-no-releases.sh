set -e
cd /root
helm package greeter --version 1.0.0
helm template english greeter-1.0.0.tgz | kubectl apply -f -
helm template french greeter-1.0.0.tgz --set message=Bonjour,replicas=2 | kubectl apply -f -
