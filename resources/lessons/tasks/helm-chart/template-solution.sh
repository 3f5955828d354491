set -e
cd /root/greeter
sed -i 's/MESSAGE: .*/MESSAGE: {{ .Values.message | quote }}/' templates/configmap.yaml
echo 'message: Hello' >> values.yaml
