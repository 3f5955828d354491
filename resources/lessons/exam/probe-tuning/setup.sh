set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: maps}
spec:
  replicas: 2
  selector:
    matchLabels: {app: maps}
  template:
    metadata:
      labels: {app: maps}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: maps
        image: busybox
        command: [sh, -c, 'sleep 15; echo ok > /tmp/alive; echo ok > /tmp/ready; exec httpd -f -p 8000 -h /tmp']
        ports:
        - {name: http, containerPort: 8000}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: tiles}
spec:
  selector:
    matchLabels: {app: tiles}
  template:
    metadata:
      labels: {app: tiles}
    spec:
      containers:
      - name: tiles
        image: nginx
        livenessProbe:
          httpGet: { {{param.fault}} }
          periodSeconds: 3
EOF
remember deployment/maps '.spec.template.spec.containers[0].command' -n {{param.ns}}
kubectl -n {{param.ns}} rollout status deployment/maps
