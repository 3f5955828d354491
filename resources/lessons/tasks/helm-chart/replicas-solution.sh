set -e
cd /root/greeter
sed -i 's/replicas: 1/replicas: {{ .Values.replicas }}/' templates/deployment.yaml
echo 'replicas: 1' >> values.yaml
