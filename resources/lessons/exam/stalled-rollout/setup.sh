set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: checkout}
spec:
  replicas: 4
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {app: checkout}}
  template:
    metadata: {labels: {app: checkout}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: web, image: "nginx:1.27"}
{{#hard}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: basket}
spec:
  replicas: 1
  selector: {matchLabels: {app: basket}}
  template:
    metadata: {labels: {app: basket}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: web, image: "nginx:1.26"}
{{/hard}}
EOF
$k rollout status deployment/checkout
{{#hard}}
$k rollout status deployment/basket
$k rollout pause deployment/basket
$k set image deployment/basket web=nginx:1.28
pods_of basket -n {{param.ns}} > /opt/orrery/basket
{{/hard}}
$k create quota pods --hard=pods={{#standard}}4{{/standard}}{{#hard}}5{{/hard}}
$k rollout pause deployment/checkout
$k patch deployment checkout -p 'spec: {template: {spec: {containers: [{name: web, image: "nginx:1.28",
  readinessProbe: {httpGet: {{param.probe.bad}}, periodSeconds: 5}}]}}}'
remember quota/pods .spec -n {{param.ns}}
remember deployment/checkout '.metadata.uid} {.spec.replicas' -n {{param.ns}}
