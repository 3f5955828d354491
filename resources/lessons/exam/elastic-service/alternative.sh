# Starts from kubectl autoscale, and builds the Deployment from the live pod.
k() { kubectl -n {{param.ns}} "$@"; }
k autoscale deployment search --min=2 --max={{param.max}} --cpu={{param.cpu}}% --memory=200Mi
k patch hpa search -p 'spec: {behavior: { {{param.rate.direction}}: {selectPolicy: Min, policies: [
  {type: Percent, value: 100, periodSeconds: 60}, {type: Pods, value: {{param.rate.pods}}, periodSeconds: 60}]}}}'
k patch deployment search -p 'spec: {template: {spec: {containers: [
  {name: app, livenessProbe: { {{param.probe.named}}, periodSeconds: 5, failureThreshold: 2 }},
  {name: shipper, resources: {requests: {cpu: "0.05"}}}]}}}'
k get pod sessions -o json | jq '{apiVersion: "apps/v1", kind: "Deployment", metadata: {name: "sessions"}, spec: {
  strategy: {type: "Recreate"}, selector: {matchLabels: .metadata.labels},
  template: {metadata: {labels: .metadata.labels}, spec: {containers: .spec.containers | map(del(.volumeMounts))}}}}' |
  k create -f -
k delete pod sessions
