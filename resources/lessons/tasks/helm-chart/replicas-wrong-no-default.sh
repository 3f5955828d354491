sed -i 's/replicas: 1/replicas: {{ .Values.replicas }}/' /root/greeter/templates/deployment.yaml
