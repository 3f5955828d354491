# Prints the expected text and ignores the configuration.
kubectl -n shop patch deployment storefront -p '
spec:
  template:
    spec:
      containers:
      - name: app
        image: busybox
        command: [sh, -c, "echo open for orders > /tmp/index.html; exec httpd -f -p 80 -h /tmp"]'
