cd notice
yq -i '.{{param.switch}} = true' values.yaml
sed -i 's/replicas: 1/replicas: {{ .Values.replicas | default 1 }}/' templates/deployment.yaml
sed -i 's/Nothing to report/{{ default "Nothing to report" .Values.message | toJson }}/' templates/configmap.yaml
cat >> templates/deployment.yaml <<'EOF'
        env:
        {{- range $key, $text := .Values.env }}
        - {name: "{{ $key }}", value: "{{ $text }}"}
        {{- end }}
EOF
sum='{{ include (print $.Template.BasePath "/configmap.yaml") . | sha256sum }}'
sed -i "s#^      labels:#      annotations:\n        checksum/page: $sum\n&#" templates/deployment.yaml
printf '%s\n' '{{ if eq .Values.{{param.switch}} true }}' "$(cat templates/service.yaml)" '{{ end }}' > /tmp/service.yaml
mv /tmp/service.yaml templates
printf '%s\n' 'replicas: {{param.replicas}}' 'message: {{param.message}}' 'env: {FLOOR: 2}' > /root/lobby.yaml
helm upgrade --install lobby /root/notice -n {{param.ns}} -f /root/lobby.yaml
