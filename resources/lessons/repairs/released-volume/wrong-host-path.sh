# Reaches the files, and bypasses the claim.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      nodeName: node01
      volumes:
      - {name: data, persistentVolumeClaim: null, hostPath: {path: /srv/shop}}'
