set -e
cd /root/greeter
echo '{{- define "name" }}{{ .Release.Name | trunc 63 }}{{ end }}' > templates/_helpers.tpl
sed -i -e 's/name: greeter$/name: {{ include "name" . }}/' \
  -e 's/^\( *\)app: greeter$/&\n\1release: {{ .Release.Name }}/' templates/*.yaml
