kubectl patch deployment train -p '
spec:
  template:
    spec:
      resourceClaims:
      - {name: gpu, resourceClaimTemplateName: one-gpu}
      containers:
      - name: nginx
        resources:
          claims: [{name: gpu}]'
