# Only node01 was in the pool that the pods ask for.
kubectl label nodes node02 node03 pool=web
# The new template starts a rollout, so nothing waits for the eviction after 5 minutes.
# With nodeTaintsPolicy, the failed node does not count as an empty place to fill.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector: {matchLabels: {app: storefront}}'
kubectl -n shop rollout status deployment/storefront
