# The running pods keep their old settings.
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
kubectl -n {{param.ns}} describe limitrange,quota
size=cpu={{param.cpu.share}},memory={{param.memory.half}}
kubectl -n {{param.ns}} set resources deployment/grades --requests=$size --limits=$size
