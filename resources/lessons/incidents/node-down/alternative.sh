# Gives up the pool and the node, and prefers nodes without a replica.
kubectl delete node node01
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      nodeSelector: null
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchExpressions: [{key: app, operator: In, values: [storefront]}]'
