# Readiness controls traffic, and liveness controls restarts. Both act after 3 failures by default.
kubectl patch deployment web -p '
spec:
  template:
    spec:
      containers:
        - name: nginx
          readinessProbe: {httpGet: {path: /ready, port: 80}, periodSeconds: 5}
          livenessProbe: {httpGet: {path: /healthz, port: 80}, periodSeconds: 5}'
