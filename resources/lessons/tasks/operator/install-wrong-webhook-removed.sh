kubectl apply -f /root/cert-manager
kubectl delete validatingwebhookconfiguration cert-manager-webhook
