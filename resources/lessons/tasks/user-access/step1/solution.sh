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
# The controller manager signs it once it is approved.
kubectl certificate approve auditor
kubectl wait csr/auditor --for='jsonpath={.status.certificate}'
kubectl get csr auditor -o 'jsonpath={.status.certificate}' | base64 -d > /root/auditor.crt
# A context pairs credentials with a cluster.
kubectl config set-credentials auditor --client-key=/root/auditor.key --client-certificate=/root/auditor.crt
cluster=$(kubectl config view --minify -o 'jsonpath={.clusters[0].name}')
kubectl config set-context auditor --cluster="$cluster" --user=auditor
