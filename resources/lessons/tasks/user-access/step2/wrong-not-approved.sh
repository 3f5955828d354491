kubectl get csr auditor -o 'jsonpath={.status.certificate}' | base64 -d > auditor.crt
