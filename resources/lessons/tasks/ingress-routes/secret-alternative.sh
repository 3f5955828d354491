kubectl apply -f - <<EOF
apiVersion: v1
kind: Secret
metadata: {name: certificate}
type: kubernetes.io/tls
data: {tls.crt: $(base64 -w0 shop.crt), tls.key: $(base64 -w0 shop.key)}
EOF
