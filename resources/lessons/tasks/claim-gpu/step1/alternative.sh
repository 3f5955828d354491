kubectl patch deployment train -p '
spec:
  template:
    spec:
      resourceClaims:
      - {name: card, resourceClaimTemplateName: one-gpu}'
kubectl create -f one-gpu.yaml
