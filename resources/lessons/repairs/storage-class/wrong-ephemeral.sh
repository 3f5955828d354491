# This volume has a claim too, which is deleted with the pod.
kubectl -n shop patch deployment storefront --type=json -p '
- op: replace
  path: /spec/template/spec/volumes/0
  value:
    name: data
    ephemeral:
      volumeClaimTemplate:
        spec:
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 1Gi}}'
