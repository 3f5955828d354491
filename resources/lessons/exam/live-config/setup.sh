set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir timetables
echo '06:10 06:40 07:10' > timetables/coast.txt
echo '06:25 07:25' > timetables/valley.txt
echo '05:55 06:55' > timetables/valley.txt.old
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: v1
kind: ConfigMap
metadata: {name: banner}
data: {message: Mind the gap}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: display}
immutable: true
data: {SCROLL: slow, CLOCK: 24h}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: signage}
spec:
  replicas: 1
  selector:
    matchLabels: {app: signage}
  template:
    metadata:
      labels: {app: signage}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: signage
        image: busybox
        command: [httpd, -f, -p, '8000', -h, /srv]
        envFrom: [{configMapRef: {name: display}}]
        volumeMounts: [{name: banner, mountPath: /srv/banner/text, subPath: message}]
      volumes: [{name: banner, configMap: {name: banner}}]
EOF
remember deployment/signage '.spec.template.spec.containers[0].command' -n {{param.ns}}
kubectl -n {{param.ns}} rollout status deployment/signage
