# An Issuer reads its CA from a Secret in its own namespace.
kubectl -n shop apply -f - <<'EOF'
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: company}
spec:
  ca: {secretName: company-ca}
EOF
