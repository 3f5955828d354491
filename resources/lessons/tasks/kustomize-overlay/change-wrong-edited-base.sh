cd /root/shop
sed -i 's/replicas: 1/replicas: 2/; s/1.26/1.27/' base/deployment.yaml
printf 'namespace: staging\nresources: [../base]\n' > staging/kustomization.yaml
kubectl apply -k staging
