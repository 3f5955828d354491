set -e
cd /root
helm package greeter
mv greeter-0.1.0.tgz greeter-1.0.0.tgz
helm install english greeter-1.0.0.tgz
helm install french greeter-1.0.0.tgz --set message=Bonjour,replicas=2
