kubectl patch deployment ledger -p '
spec:
  template:
    spec:
      initContainers:
      - {name: migrate, resources: {limits: {memory: 64Mi}}}
      containers:
      - {name: ledger, resources: {requests: {memory: 64Mi}}}'
