# Serves the page from a ConfigMap, so nothing has to be written.
kubectl -n shop create configmap page --from-literal=index.html='open for orders'
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        command: [httpd, -f, -p, "80", -h, /srv]
        volumeMounts:
        - {name: page, mountPath: /srv}
      volumes:
      - {name: page, configMap: {name: page}}'
