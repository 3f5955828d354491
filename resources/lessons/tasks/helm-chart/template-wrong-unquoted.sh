cd /root/greeter
echo 'message: Hello' >> values.yaml
sed -i 's/MESSAGE: .*/MESSAGE: {{ .Values.message }}/' templates/configmap.yaml
