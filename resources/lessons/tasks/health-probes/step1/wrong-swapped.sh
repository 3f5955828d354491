kubectl patch deployment web -p '
spec:
  template:
    spec:
      containers:
        - name: nginx
          readinessProbe: {httpGet: {path: /healthz, port: 80}, periodSeconds: 5}
          livenessProbe: {httpGet: {path: /ready, port: 80}, periodSeconds: 5}'
