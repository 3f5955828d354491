# An Issuer reads its CA from a Secret in its own namespace.
kubectl -n shop create secret tls company-ca --cert=/root/ca.crt --key=/root/ca.key
kubectl -n shop apply -f - <<'EOF'
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: company}
spec:
  ca: {secretName: company-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: shop}
spec:
  secretName: shop-tls
  dnsNames: [shop.example]
  # Durations have no unit for days.
  duration: 720h
  issuerRef: {name: company}
EOF
