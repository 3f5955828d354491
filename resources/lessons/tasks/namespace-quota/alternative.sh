kubectl -n sandbox create deployment web --image=nginx --replicas=2
kubectl -n sandbox rollout status deployment/web
kubectl -n sandbox apply -f - <<EOF
apiVersion: v1
kind: LimitRange
metadata: {name: memory}
spec:
  limits: [{type: Container, max: {memory: 128Mi}, defaultRequest: {memory: 64Mi}}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: memory}
spec:
  hard: {memory: 0.5Gi}
EOF
kubectl -n sandbox rollout restart deployment/web
