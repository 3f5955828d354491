# A third values file, labels that the template quotes, and the greeting as a variable of the pod.
cd /root/kiosk
sed -i 's/{{param.fault.bad}}/{{param.fault.good}}/' chart/templates/deployment.yaml
echo '          env: [{name: GREETING, value: {{ quote .Values.greeting }} }]' >> chart/templates/deployment.yaml
sed -i 's/{{- with .Values.podLabels }}/{{- range $key, $value := .Values.podLabels }}/
  s/{{- toYaml . | nindent 8 }}/{{ $key }}: {{ quote $value }}/' chart/templates/deployment.yaml
echo '{podLabels: {build: 4711}, nodeSelector: null}' > /tmp/extra.yaml
sed -i 's/0.1.0/0.2.0/' chart/Chart.yaml
helm upgrade --install kiosk ./chart -n {{param.ns}} --values common.yaml,{{param.region.live}}.yaml,/tmp/extra.yaml
helm template kiosk ./chart -n {{param.ns}} --values common.yaml,{{param.region.other}}.yaml > preview.yaml
mkdir dist
cd dist
helm package ../chart
