# Gives small requests to each new container in the namespace that sets none.
apiVersion: v1
kind: LimitRange
metadata:
  name: example-limits
spec:
  limits:
  - type: Container
    defaultRequest:
      cpu: 10m
      memory: 16Mi
    # These two would also apply to every new pod, and can kill or refuse it.
    # default: {memory: 256Mi} # The limit of a container that sets none.
    # max: {memory: 1Gi}
