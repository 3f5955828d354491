kubectl create -f - <<'EOF'
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: shop, namespace: shop}
spec:
  secretName: shop-tls
  commonName: shop.example
  dnsNames: [shop.example]
  duration: 43200m
  privateKey: {algorithm: ECDSA}
  issuerRef: {name: root, kind: ClusterIssuer}
EOF
