kubectl -n shop apply -f - <<'EOF'
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: company}
spec:
  ca: {secretName: ca}
EOF
