echo '    resources: {requests: {cpu: 50m, memory: 64Mi}}' >> cache.yaml
kubectl apply -f cache.yaml
