cd /root/shop/staging
sed 's/replicas: 1/replicas: 2/; s/1.26/1.27/' ../base/deployment.yaml > deployment.yaml
printf '# From ../base\nnamespace: staging\nresources: [deployment.yaml]\n' > kustomization.yaml
kubectl apply -k .
