set -e
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: tally}
spec:
  replicas: 3
  selector:
    matchLabels: {app: tally}
  template:
    metadata:
      labels: {app: tally}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: tally
        image: busybox
        command: [sh, -c, 'hostname > /tmp/index.html; exec httpd -f -p 8000 -h /tmp']
        ports:
        - {name: http, containerPort: 8000}
EOF
