# Durations have no unit for days.
kubectl -n shop apply -f - <<'EOF'
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: shop}
spec:
  secretName: shop-tls
  dnsNames: [shop.example]
  duration: 720h
  issuerRef: {name: company}
EOF
