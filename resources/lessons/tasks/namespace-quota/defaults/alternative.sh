kubectl -n sandbox apply -f - <<EOF
apiVersion: v1
kind: LimitRange
metadata: {name: memory}
spec:
  limits: [{type: Container, max: {memory: 128Mi}, defaultRequest: {memory: 64Mi}}]
EOF
