# A quota caps the namespace's total.
kubectl -n sandbox create quota budget --hard=requests.memory=512Mi
# "default" is the limit, and "defaultRequest" the request.
kubectl -n sandbox apply -f - <<EOF
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec:
  limits:
    - type: Container
      defaultRequest: {memory: 64Mi}
      default: {memory: 128Mi}
EOF
# Defaults are added when a pod is created, so this comes last.
kubectl -n sandbox create deployment web --image=nginx --replicas=2
