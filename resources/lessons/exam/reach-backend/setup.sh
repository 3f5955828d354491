set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create deployment portal --image=nginx:alpine --replicas=2
$k run scanner --image=nginx:alpine
$k create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: records}
spec:
  selector:
    matchLabels: {app: records}
  template:
    metadata:
      labels: {app: records}
    spec:
      containers:
      - name: records
        image: busybox
        command: [sh, -c, 'echo "12 records" > /tmp/index.html; exec httpd -f -p 8000 -h /tmp']
        ports:
        - {name: web, containerPort: 8000}
---
apiVersion: v1
kind: Service
metadata: {name: records}
spec:
  selector: {app: {{param.fault.selector}}}
  ports:
  - {port: {{param.port}}, targetPort: {{param.fault.target}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: records-clients}
spec:
  podSelector:
    matchLabels: {app: records}
  ingress:
  - from:
    - podSelector:
        matchLabels: { {{param.label}}: granted, tier: front }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: records-metrics}
spec:
  podSelector:
    matchLabels: {app: records}
  ingress:
  - from:
    - podSelector:
        matchLabels: {metrics-access: granted}
    ports:
    - port: 9090
EOF
for name in clients metrics; do remember networkpolicy/records-$name .spec -n {{param.ns}}; done
$k wait --for=condition=Available deployments --all --timeout=90s
$k wait --for=condition=Ready pod/scanner --timeout=90s
