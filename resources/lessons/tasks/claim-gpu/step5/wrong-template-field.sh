kubectl get deployment train -o yaml |
  sed 's/resourceClaimTemplateName: one-gpu/resourceClaimTemplateName: shared-gpu/; /resourceVersion:/d' | kubectl replace -f -
