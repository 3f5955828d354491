# Cuts the node selector from the template instead of overriding its value.
cd /root/kiosk
sed -i /nodeSelector/d chart/templates/deployment.yaml
sed -i 's/{{param.fault.bad}}/{{param.fault.good}}/' chart/templates/deployment.yaml
sed -i 's/^      labels:/      annotations:\n        checksum: {{ sha256sum .Values.greeting | quote }}\n&/' \
  chart/templates/deployment.yaml
helm package ./chart --version 0.2.0 -d dist
helm install kiosk ./chart -n {{param.ns}} -f common.yaml -f {{param.region.live}}.yaml \
  --set-string podLabels.build=4711 --wait
helm template kiosk ./chart -f common.yaml -f {{param.region.other}}.yaml > preview.yaml
