set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir -p answers
kubectl -n {{param.ns}} create serviceaccount deployer
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: v1
kind: ServiceAccount
metadata: {name: observer}
automountServiceAccountToken: false
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: courier}
spec:
  replicas: 1
  selector:
    matchLabels: {app: courier}
  template:
    metadata:
      labels: {app: courier}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: courier, image: busybox, command: [sleep, '86400']}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: watcher}
spec:
  replicas: 1
  selector:
    matchLabels: {app: watcher}
  template:
    metadata:
      labels: {app: watcher}
    spec:
      terminationGracePeriodSeconds: 1
      serviceAccountName: observer
      containers:
      - name: watcher
        image: busybox
        command: [sleep, '86400']
        readinessProbe:
          exec: {command: [ls, /var/run/secrets/kubernetes.io/serviceaccount/token]}
{{#hard}}
---
apiVersion: v1
kind: Secret
metadata:
  name: pipeline-a
  annotations: {kubernetes.io/service-account.name: observer}
type: kubernetes.io/service-account-token
---
apiVersion: v1
kind: Secret
metadata:
  name: pipeline-b
  annotations: {kubernetes.io/service-account.name: deployer}
type: kubernetes.io/service-account-token
{{/hard}}
EOF
remember serviceaccount/deployer .metadata.uid -n {{param.ns}}
