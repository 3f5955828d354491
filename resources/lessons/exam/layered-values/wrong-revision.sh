# Every upgrade has a new revision, and so replaces the pods.
cd /root/kiosk
sed -i 's/{{param.fault.bad}}/{{param.fault.good}}/' chart/templates/deployment.yaml
sed -i 's/^      labels:/      annotations:\n        checksum: {{ cat .Values.greeting .Release.Revision | sha256sum | quote }}\n&/' \
  chart/templates/deployment.yaml
helm package ./chart --version 0.2.0 -d dist
helm install kiosk ./chart -n {{param.ns}} -f common.yaml -f {{param.region.live}}.yaml \
  --set-string podLabels.build=4711 --set nodeSelector=null --wait
helm template kiosk ./chart -f common.yaml -f {{param.region.other}}.yaml > preview.yaml
