kubectl certificate approve auditor
sleep 5
kubectl get csr auditor -o 'jsonpath={.status.certificate}' > auditor.crt
