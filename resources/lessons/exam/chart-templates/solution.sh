cd notice
# The defaults keep the chart's present output.
yq -i '.replicas = 1 | .message = "Nothing to report" | .env = {} | .{{param.switch}} = true' values.yaml
sed -i 's/replicas: 1/replicas: {{ .Values.replicas }}/' templates/deployment.yaml
sed -i 's/Nothing to report/{{ .Values.message | quote }}/' templates/configmap.yaml
# The API accepts only strings as the values of variables.
cat >> templates/deployment.yaml <<'EOF'
        {{- with .Values.env }}
        env:
        {{- range $name, $value := . }}
        - name: {{ $name }}
          value: {{ $value | quote }}
        {{- end }}
        {{- end }}
EOF
sed -i -e '1i {{- if .Values.{{param.switch}} }}' -e '$a {{- end }}' templates/service.yaml
{{#hard}}
# Pods are replaced only when their template changes.
sed -i 's/^      labels:/      annotations:\n        checksum: {{ .Values.message | sha256sum | quote }}\n&/' \
  templates/deployment.yaml
{{/hard}}
helm install lobby . -n {{param.ns}} --set replicas={{param.replicas}},message='{{param.message}}',env.FLOOR=2
