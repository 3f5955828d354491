sed -i 's/name: greeter$/name: {{ .Release.Name }}/' /root/greeter/templates/*.yaml
