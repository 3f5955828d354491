printf 'resources:\n- ../base\n' > /root/shop/staging/kustomization.yaml
