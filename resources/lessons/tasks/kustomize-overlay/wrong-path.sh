printf 'resources:\n- base\nnamespace: staging\n' > /root/shop/staging/kustomization.yaml
