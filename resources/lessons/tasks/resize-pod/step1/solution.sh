kubectl patch pod render --subresource=resize -p '
spec:
  containers:
  - name: main
    resources: {requests: {cpu: 200m}, limits: {cpu: 200m}}'
