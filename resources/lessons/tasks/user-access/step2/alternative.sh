pki=/etc/kubernetes/pki
openssl x509 -req -in auditor.csr -CA $pki/ca.crt -CAkey $pki/ca.key -CAcreateserial -days 30 -out auditor.crt
kubectl certificate approve auditor
