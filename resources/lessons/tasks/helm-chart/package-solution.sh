set -e
sed -i 's/^version: .*/version: 1.0.0/' /root/greeter/Chart.yaml
helm lint /root/greeter
helm package /root/greeter --destination /root
helm install english /root/greeter-1.0.0.tgz
helm install french /root/greeter-1.0.0.tgz --set message=Bonjour,replicas=2
