set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl create namespace {{param.ns}}-test
cat > catalog.yaml <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog}
spec:
  replicas: 1
  selector:
    matchLabels: {app: catalog}
  template:
    metadata:
      labels: {app: catalog}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: web
        image: busybox
        command: [sh, -c, 'mkdir -p /www; exec httpd -f -p 8000 -h /www']
EOF
for namespace in {{param.ns}} {{param.ns}}-test; do
  kubectl -n $namespace apply -f catalog.yaml
  kubectl -n $namespace expose deployment catalog --port=80 --target-port=8000
  kubectl -n $namespace create service clusterip stock --tcp=80:8000
done
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: stock}
spec:
  replicas: 1
  selector:
    matchLabels: {app: stock}
  template:
    metadata:
      labels: {app: stock}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: stock
        image: busybox
        command: [sh, -c, 'cd /tmp; echo ok > index.html; echo "from $HOSTNAME" > {{param.file}}; exec httpd -f -p 8000']
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: labels}
spec:
  replicas: 1
  selector:
    matchLabels: {app: labels}
  template:
    metadata:
      labels: {app: labels}
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
      - name: layout
        image: busybox
        command: [sh, -c, 'echo A6 > /work/layout']
        volumeMounts: [{{param.fault.mount}}]
      containers:
      - name: labels
        image: busybox
        command: [sh, -c, 'cat /work/layout && exec sleep 86400']
        volumeMounts: [{name: work, mountPath: /work}]
      volumes: [{name: work, emptyDir: {}}]
EOF
remember deployment/labels \
  '.spec.template.spec.initContainers[*].command} {.spec.template.spec.containers[*].command' -n {{param.ns}}
kubectl -n {{param.ns}} rollout status deployment/stock
