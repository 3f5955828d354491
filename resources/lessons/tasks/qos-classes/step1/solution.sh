kubectl patch deployment ledger -p '
spec:
  template:
    spec:
      initContainers:
      - {name: migrate, resources: {limits: {cpu: 100m, memory: 64Mi}}}
      containers:
      - {name: ledger, resources: {requests: {cpu: 100m, memory: 64Mi}}}'
