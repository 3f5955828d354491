set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create service clusterip store --tcp=80:80
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: inbox}
spec:
  replicas: 1
  selector:
    matchLabels: {app: inbox}
  template:
    metadata:
      labels: {app: inbox}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: inbox
        image: nginx
        ports: [{name: web, containerPort: 80}, {name: metrics, containerPort: 9113}]
        readinessProbe:
          httpGet: { {{param.fault.probe}} }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: outbox}
spec:
  replicas: 1
  selector:
    matchLabels: {app: outbox}
  template:
    metadata:
      labels: {app: outbox}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: outbox
        image: busybox
        command: [sh, -c, 'touch /tmp/connected; exec sleep 86400']
        readinessProbe:
          exec: {command: ['test -f /tmp/connected']}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: scanner}
spec:
  replicas: 1
  selector:
    matchLabels: {app: scanner}
  template:
    metadata:
      labels: {app: scanner}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: scanner
        image: busybox
        command: [sh, -c, 'echo "sleep {{param.seconds}}; echo signatures loaded" > /tmp/selftest; exec sleep 86400']
        readinessProbe:
          exec: {command: [sh, /tmp/selftest]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: drafts}
spec:
  replicas: 1
  selector:
    matchLabels: {app: drafts}
  template:
    metadata:
      labels: {app: drafts}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: drafts
        image: busybox
        command: [httpd, -f, -p, '8000', -h, /tmp]
        livenessProbe:
          exec: {command: [wget, -qO-, -T, '1', 'http://store/']}
          timeoutSeconds: 2
{{#hard}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: archive}
data:
  default.conf: |
    server { listen 80 default_server; return 421; }
    server { listen 80; server_name archive.example; location / { return 200 "ok\n"; } }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: archive}
spec:
  replicas: 1
  selector:
    matchLabels: {app: archive}
  template:
    metadata:
      labels: {app: archive}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: archive
        image: nginx
        volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
        readinessProbe:
          httpGet: {path: /, port: 80}
      volumes: [{name: config, configMap: {name: archive}}]
{{/hard}}
EOF
at='.items[*].spec.template.spec.containers[*]'
remember deployments "$at.image} {$at.command} {$at.args} {$at.ports} {$at.volumeMounts" -n {{param.ns}}
{{#hard}}
remember configmap/archive .data -n {{param.ns}}
{{/hard}}
