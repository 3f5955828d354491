# An emptyDir is deleted with its pod.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      volumes:
      - {name: data, persistentVolumeClaim: null, emptyDir: {}}'
