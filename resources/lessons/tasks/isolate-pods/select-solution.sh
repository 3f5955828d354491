# podSelector chooses the pod to protect. An empty one would isolate "status" too.
kubectl -n backend apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: api}
spec:
  podSelector:
    matchLabels: {run: api}
  policyTypes: [Ingress]
EOF
