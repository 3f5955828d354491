kubectl patch deployment web -p '
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 30
      containers: [{name: nginx, image: "nginx:1.27", env: null}]'
kubectl rollout restart deployment/web
