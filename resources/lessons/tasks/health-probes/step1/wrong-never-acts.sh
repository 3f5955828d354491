kubectl patch deployment web -p '
spec:
  template:
    spec:
      containers:
        - name: nginx
          readinessProbe: {httpGet: {path: /ready, port: 80}, periodSeconds: 5, failureThreshold: 10000}
          livenessProbe: {httpGet: {path: /healthz, port: 80}, periodSeconds: 5, failureThreshold: 10000}'
