set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: tickets-blue}
spec:
  replicas: 2
  selector:
    matchLabels: {app: tickets, slot: blue}
  template:
    metadata:
      labels: {app: tickets, slot: blue}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: tickets
        image: nginx:1.26
        env: [{name: CURRENCY, value: EUR}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: seats-blue}
spec:
  replicas: 1
  selector:
    matchLabels: {app: seats, slot: blue}
  template:
    metadata:
      labels: {app: seats, slot: blue}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: seats
        image: busybox
        command: [sh, -c, 'echo blue > /tmp/index.html; exec httpd -f -p 8000 -h /tmp']
        ports: [{containerPort: 8000}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: seats-green}
spec:
  replicas: 1
  selector:
    matchLabels: {app: seats, slot: green}
  template:
    metadata:
      labels: {app: seats, slot: green}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: seats
        image: busybox
        command: [sh, -c, 'echo green > /tmp/index.html; exec httpd -f -p {{param.port}} -h /tmp']
        ports: [{name: web, containerPort: {{param.port}}}]
EOF
kubectl -n {{param.ns}} create service clusterip tickets --tcp=80:80
kubectl -n {{param.ns}} expose deployment seats-blue --name=seats --port=80 --target-port=8000
kubectl -n {{param.ns}} rollout status deployment/tickets-blue
forget_history
