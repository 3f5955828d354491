# Every upgrade has a new revision, and so replaces the pods.
cd notice
yq -i '.replicas = 1 | .message = "Nothing to report" | .env = {} | .{{param.switch}} = true' values.yaml
sed -i 's/replicas: 1/replicas: {{ .Values.replicas }}/' templates/deployment.yaml
sed -i 's/Nothing to report/{{ .Values.message | quote }}/' templates/configmap.yaml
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
sed -i 's/^      labels:/      annotations:\n        checksum: {{ cat .Values.message .Release.Revision | sha256sum | quote }}\n&/' \
  templates/deployment.yaml
helm install lobby . -n {{param.ns}} --set replicas={{param.replicas}},message='{{param.message}}',env.FLOOR=2
