kubectl -n sandbox create deployment web --image=nginx --replicas=2
kubectl -n sandbox rollout status deployment/web
kubectl -n sandbox create quota budget --hard=requests.memory=512Mi
kubectl -n sandbox apply -f - <<EOF
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec:
  limits: [{type: Container, defaultRequest: {memory: 64Mi}, default: {memory: 128Mi}}]
EOF
