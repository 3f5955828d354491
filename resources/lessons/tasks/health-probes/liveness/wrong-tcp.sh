kubectl patch deployment web -p '
spec:
  template:
    spec:
      containers:
        - name: nginx
          readinessProbe: {httpGet: {path: /ready, port: 80}, periodSeconds: 5}
          livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 5}'
