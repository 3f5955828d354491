kubectl patch deployment train -p '
spec:
  template:
    spec:
      resourceClaims:
      - {name: card, resourceClaimTemplateName: one-gpu}
      containers:
      - name: nginx
        resources:
          claims: [{name: card}]'
