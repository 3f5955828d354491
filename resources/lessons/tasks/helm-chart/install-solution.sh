set -e
helm install english /root/greeter-1.0.0.tgz
helm install french /root/greeter-1.0.0.tgz --set message=Bonjour,replicas=2
