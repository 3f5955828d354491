k() { kubectl -n {{param.ns}} "$@"; }
# Utilization is usage divided by requests, so every container of the pod needs one.
k set resources deployment search -c shipper --requests=cpu=50m
k patch deployment search -p '
spec:
  template:
    spec:
      containers:
      - name: app
        livenessProbe: { {{param.probe.yaml}}, periodSeconds: 5, failureThreshold: 2 }'
{{#hard}}
k delete pod sessions
{{/hard}}
k apply -f - <<'EOF'
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: search}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: search}
  minReplicas: 2
  maxReplicas: {{param.max}}
  metrics:
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: {{param.cpu}}}}}
  - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 200Mi}}}
  behavior:
    {{param.rate.direction}}:
      policies: [{type: Pods, value: {{param.rate.pods}}, periodSeconds: 60}]
{{#hard}}
---
# The labels and the port's name are what the Service looks for.
apiVersion: apps/v1
kind: Deployment
metadata: {name: sessions}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {component: sessions}}
  template:
    metadata: {labels: {component: sessions, tier: cache}}
    spec:
      containers:
      - name: redis
        image: redis:7.4
        args: [--maxmemory, 48mb]
        ports: [{name: redis, containerPort: 6379}]
{{/hard}}
EOF
