# The port is open long before the catalogue is loaded.
kubectl -n shop patch deployment storefront -p '
spec:
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    spec:
      containers:
        - name: storefront
          readinessProbe: {tcpSocket: {port: http}, periodSeconds: 2}'
