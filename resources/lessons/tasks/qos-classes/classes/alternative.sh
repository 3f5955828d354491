echo '    resources: {limits: {cpu: "0.05", memory: 64Mi}}' >> cache.yaml
kubectl create -f cache.yaml
