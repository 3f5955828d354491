set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: prints}
spec:
  replicas: 1
  selector:
    matchLabels: {app: prints}
  template:
    metadata:
      labels: {app: prints}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: writer
        image: busybox
        command: [sh, -c, 'umask 027; echo proof > /shared/proof; exec sleep 86400']
        volumeMounts: [{name: shared, mountPath: /shared}]
      - name: reader
        image: busybox
        command: [sleep, '86400']
        securityContext:
          runAsUser: 0
          seccompProfile: {type: Unconfined}
        volumeMounts: [{name: shared, mountPath: /shared}]
      volumes: [{name: shared, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: agent}
spec:
  replicas: 1
  selector:
    matchLabels: {app: agent}
  template:
    metadata:
      labels: {app: agent}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: agent
        image: busybox
        command: [sh, -c, '{{param.need.command}} && exec sleep 86400']
        securityContext: {privileged: true}
EOF
remember deployments '.items[*].spec.template.spec.containers[*].command' -n {{param.ns}}
