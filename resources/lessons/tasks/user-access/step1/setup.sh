set -e
kubectl create namespace billing
openssl genrsa -out auditor.key 2048
openssl req -new -key auditor.key -subj /CN=auditor -out auditor.csr
cat > csr.yaml <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: auditor
spec:
  # Add signerName and usages here.

  # This is the file auditor.csr, in base64. It holds the name and the public half of the key.
  request: $(base64 -w0 auditor.csr)
EOF
