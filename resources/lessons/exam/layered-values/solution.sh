cd /root/kiosk
sed -i 's/{{param.fault.bad}}/{{param.fault.good}}/' chart/templates/deployment.yaml
{{#hard}}
# Pods are replaced only when their template changes, so put a digest of the value there.
sed -i 's/^      labels:/      annotations:\n        checksum: {{ sha256sum .Values.greeting | quote }}\n&/' \
  chart/templates/deployment.yaml
helm package ./chart --version 0.2.0 -d dist
{{/hard}}
# The last file wins. A label must be a string, and null removes a default.
helm install kiosk ./chart -n {{param.ns}} -f common.yaml -f {{param.region.live}}.yaml \
  --set-string podLabels.build=4711 --set nodeSelector=null --wait
helm template kiosk ./chart -f common.yaml -f {{param.region.other}}.yaml > preview.yaml
