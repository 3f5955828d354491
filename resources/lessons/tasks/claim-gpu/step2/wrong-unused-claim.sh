kubectl apply -f one-gpu.yaml
kubectl patch deployment train -p '
spec:
  template:
    spec:
      resourceClaims:
      - {name: gpu, resourceClaimTemplateName: one-gpu}'
