cd /root/greeter
echo 'message: Hello' > values.yaml
sed -i 's/MESSAGE: .*/MESSAGE: {{ .Values.message | quote }}/' templates/configmap.yaml
