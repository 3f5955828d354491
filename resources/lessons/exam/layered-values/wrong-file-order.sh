# Names the common file last, so that it wins.
cd /root/kiosk
sed -i 's/{{param.fault.bad}}/{{param.fault.good}}/' chart/templates/deployment.yaml
sed -i 's/^      labels:/      annotations:\n        checksum: {{ sha256sum .Values.greeting | quote }}\n&/' \
  chart/templates/deployment.yaml
helm package ./chart --version 0.2.0 -d dist
helm install kiosk ./chart -n {{param.ns}} -f {{param.region.live}}.yaml -f common.yaml \
  --set-string podLabels.build=4711 --set nodeSelector=null --wait
helm template kiosk ./chart -f common.yaml -f {{param.region.other}}.yaml > preview.yaml
