sed -i '/^metadata:/a\  annotations:\n    checksum/config: {{ .Values.message | sha256sum }}' \
  /root/greeter/templates/deployment.yaml
