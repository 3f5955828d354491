set -e
cd /root/greeter
printf '%s\n' 'replicas: 1' 'message: Hello' > values.yaml
# Names, labels, selectors and the reference to the ConfigMap.
sed -i 's/: greeter$/: {{ .Release.Name }}/' templates/*.yaml
sed -i 's/replicas: 1/replicas: {{ .Values.replicas }}/' templates/deployment.yaml
# quote makes any text a YAML string.
sed -i 's/MESSAGE: .*/MESSAGE: {{ .Values.message | quote }}/' templates/configmap.yaml
