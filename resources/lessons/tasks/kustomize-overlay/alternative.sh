printf 'namespace: staging\nresources:\n  - ../base/\n' > /root/shop/staging/kustomization.yml
