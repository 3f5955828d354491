printf 'replicas: [{name: web, count: 2}]\nimages: [{name: web, newTag: "1.27"}]\n' >> /root/shop/staging/kustomization.yaml
