kubectl -n billing patch deployment invoices -p '
spec:
  template:
    spec:
      imagePullSecrets: [{name: registry-login}]'
