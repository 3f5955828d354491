sed -i 's/replicas: 1/replicas: {{ .Values.replicas | default 1 }}/' /root/greeter/templates/deployment.yaml
