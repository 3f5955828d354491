set -e
sed -i 's/^version: .*/version: 1.0.0/' /root/greeter/Chart.yaml
helm lint /root/greeter
helm package /root/greeter --destination /root
