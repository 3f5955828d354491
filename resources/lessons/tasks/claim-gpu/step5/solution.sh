kubectl get deployment train -o yaml |
  sed 's/resourceClaimTemplateName: one-gpu/resourceClaimName: shared-gpu/; /resourceVersion:/d' | kubectl replace -f -
