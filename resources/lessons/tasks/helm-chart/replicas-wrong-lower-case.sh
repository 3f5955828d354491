sed -i 's/replicas: 1/replicas: {{ .values.replicas }}/' /root/greeter/templates/deployment.yaml
echo 'replicas: 1' >> /root/greeter/values.yaml
