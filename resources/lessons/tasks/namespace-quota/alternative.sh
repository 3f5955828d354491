kubectl -n sandbox apply -f - <<EOF
apiVersion: v1
kind: ResourceQuota
metadata: {name: memory}
spec:
  hard: {memory: 0.5Gi}
EOF
