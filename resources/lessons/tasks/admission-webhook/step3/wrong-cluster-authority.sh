bundle=$(base64 -w0 /etc/kubernetes/pki/ca.crt)
kubectl patch validatingwebhookconfiguration screen -p "webhooks: [{name: screen.example.com, clientConfig: {caBundle: $bundle}}]"
