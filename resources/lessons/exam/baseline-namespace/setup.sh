set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir -p answers
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: signup}
spec:
  replicas: 1
  selector:
    matchLabels: {app: signup}
  template:
    metadata:
      labels: {app: signup}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: nginx
        ports: [{containerPort: 80, hostPort: 8088}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{param.names.bad}}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{param.names.bad}}}
  template:
    metadata:
      labels: {app: {{param.names.bad}}}
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
      - name: prepare
        image: busybox
        command: [touch, /cache/index]
        securityContext: {{param.breach.context}}
        volumeMounts: [{name: cache, mountPath: /cache}]
      containers:
      - name: main
        image: busybox
        command: [sleep, '86400']
        volumeMounts: [{name: cache, mountPath: /cache}]
      volumes: [{name: cache, hostPath: {path: /var/cache/plots, type: DirectoryOrCreate}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{param.names.good}}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{param.names.good}}}
  template:
    metadata:
      labels: {app: {{param.names.good}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: busybox
        command: [sleep, '86400']
        securityContext:
          runAsUser: 0
          capabilities: {add: [CHOWN]}
EOF
{{#hard}}
kubectl create namespace {{param.ns}}-vault
kubectl label namespace {{param.ns}}-vault pod-security.kubernetes.io/enforce=restricted
cat > census.yaml <<'EOF'
apiVersion: batch/v1
kind: Job
metadata:
  name: census
  namespace: {{param.ns}}-vault
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: census
        image: busybox
        command: [echo, counted]
EOF
{{/hard}}
remember deployments \
  '.items[*].spec.template.spec.initContainers[*].command} {.items[*].spec.template.spec.containers[*].command' -n {{param.ns}}
kubectl -n {{param.ns}} rollout status deployment/{{param.names.bad}}
