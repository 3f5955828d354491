# A higher limit leaves no room for a fourth pod, so the rollout has to remove a pod before it adds one.
kubectl -n shop patch deployment catalog -p '
spec:
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  template:
    spec:
      containers:
        - name: catalog
          resources: {limits: {memory: 320Mi}}'
