kubectl patch deployment cache -p '
spec:
  # Only two nodes qualify, so a third pod has nowhere to go. An old pod must leave first.
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}'
