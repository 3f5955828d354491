# The quota counts only pods that have a deadline.
kubectl -n sandbox create quota budget --hard=requests.memory=512Mi --scopes=Terminating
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
kubectl -n sandbox create deployment web --image=nginx --replicas=2
