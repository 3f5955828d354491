# A volume stays writable under a read-only root. An emptyDir lasts as long as its pod.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: tmp, emptyDir: {}}'
