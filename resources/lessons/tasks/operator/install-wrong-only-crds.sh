kubectl apply -f /root/cert-manager/crds.yaml
