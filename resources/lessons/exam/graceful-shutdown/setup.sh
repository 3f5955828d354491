set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: v1
kind: ConfigMap
metadata: {name: scripts}
data:
  checkout.sh: |
    #!/bin/sh
    trap 'exit 0' TERM
    httpd -p 8000 -h /tmp
    sleep 8
    touch {{param.marker}}
    while true; do sleep 3600 & wait $!; done
  packer.sh: |
    #!/bin/sh
    trap 'echo work saved; exit 0' TERM
    echo $$ > /tmp/packer.pid
    while true; do sleep 3600 & wait $!; done
  register.sh: |
    #!/bin/sh
    hostname > /tmp/registered
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: checkout}
spec:
  replicas: 2
  selector:
    matchLabels: {app: checkout}
  template:
    metadata:
      labels: {app: checkout}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: checkout
        image: busybox
        command: [/scripts/checkout.sh]
        readinessProbe:
          tcpSocket: {port: 8000}
        volumeMounts: [{name: scripts, mountPath: /scripts}]
      volumes: [{name: scripts, configMap: {name: scripts, defaultMode: 0755}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: packer}
spec:
  replicas: 1
  selector:
    matchLabels: {app: packer}
  template:
    metadata:
      labels: {app: packer}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: packer
        image: busybox
        command: [sh, -c, 'echo starting; /scripts/packer.sh; echo stopped']
        volumeMounts: [{name: scripts, mountPath: /scripts}]
      volumes: [{name: scripts, configMap: {name: scripts, defaultMode: 0755}}]
EOF
remember configmap/scripts .data -n {{param.ns}}
