# The controller manager signs it once it is approved.
kubectl certificate approve auditor
kubectl wait csr/auditor --for='jsonpath={.status.certificate}'
kubectl get csr auditor -o 'jsonpath={.status.certificate}' | base64 -d > /root/auditor.crt
