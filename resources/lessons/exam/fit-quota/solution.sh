# default is the limit, and defaultRequest the request.
kubectl -n {{param.ns}}-dev apply -f - <<'EOF'
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec:
  limits:
  - type: Container
    defaultRequest: {cpu: 50m, memory: 64Mi}
    default: {cpu: 200m, memory: 128Mi}
    max: {memory: 512Mi}
EOF
kubectl -n {{param.ns}}-dev create quota team \
  --hard=requests.cpu=1,limits.memory=2Gi,{{param.count.key}}={{param.count.value}}
# Admission sets defaults only when a pod is created.
kubectl -n {{param.ns}}-dev rollout restart deployment/sandbox
# The maximum is {{param.memory.max}}, and timetable leaves {{param.cpu.total}} of CPU for 3 replicas.
kubectl -n {{param.ns}} describe limitrange,quota
{{#hard}}
# Guaranteed means that requests equal limits, for both CPU and memory.
size=cpu={{param.cpu.share}},memory={{param.memory.half}}
kubectl -n {{param.ns}} set resources deployment/grades --requests=$size --limits=$size
{{/hard}}
{{#standard}}
kubectl -n {{param.ns}} set resources deployment/grades --requests=cpu=100m --limits=memory={{param.memory.half}}
{{/standard}}
