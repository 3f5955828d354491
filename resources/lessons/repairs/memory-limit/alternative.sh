# The namespace's default supplies the limit.
kubectl -n shop apply -f - <<'EOF'
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec:
  limits:
  - {type: Container, default: {memory: 0.5G}}
EOF
kubectl -n shop patch deployment storefront --type=json \
  -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/resources"}]'
