sed -i 's/MESSAGE: .*/MESSAGE: {{ .Values.message | default "Hello" | toJson }}/' /root/greeter/templates/configmap.yaml
