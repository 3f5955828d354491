cd /root/greeter
printf '%s\n' 'replicas: 1' 'message: Hello' > values.yaml
sed -i -e 's/name: greeter$/name: {{ .Release.Name }}/' -e 's/replicas: 1/replicas: {{ .Values.replicas }}/' \
  -e 's/MESSAGE: .*/MESSAGE: {{ .Values.message | quote }}/' templates/*.yaml
