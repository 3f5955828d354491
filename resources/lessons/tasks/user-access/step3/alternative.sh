pki=/etc/kubernetes/pki
openssl x509 -req -in auditor.csr -CA $pki/ca.crt -CAkey $pki/ca.key -CAcreateserial -days 30 -out client.pem
kubectl config set-credentials audit-team --client-key=auditor.key --client-certificate=client.pem --embed-certs
cluster=$(kubectl config get-clusters | tail -1)
kubectl config set-context auditor --cluster="$cluster" --user=audit-team --namespace=billing
