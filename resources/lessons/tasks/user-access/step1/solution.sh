# This signer issues certificates that the API server accepts from clients.
kubectl apply -f - <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: auditor}
spec:
  request: $(base64 -w0 /root/auditor.csr)
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
EOF
