printf 'replicas: [{name: web, count: 2}]\nimages: [{name: nginx, newTag: 1.27}]\n' >> /root/shop/staging/kustomization.yaml
