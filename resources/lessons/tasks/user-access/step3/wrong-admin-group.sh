set -e
pki=/etc/kubernetes/pki
openssl req -new -key auditor.key -subj /O=kubeadm:cluster-admins/CN=auditor -out admin.csr
openssl x509 -req -in admin.csr -CA $pki/ca.crt -CAkey $pki/ca.key -CAcreateserial -days 30 -out auditor.crt
kubectl config set-credentials auditor --client-key=/root/auditor.key --client-certificate=/root/auditor.crt
kubectl config set-context auditor --cluster="$(kubectl config get-clusters | tail -1)" --user=auditor
