set -e
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: node-stats
  labels: {app: node-stats}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: stats
    image: busybox
    command: [sleep, infinity]
    env:
    - {name: INTERVAL, value: '30'}
    volumeMounts:
    - {name: logs, mountPath: /host/log, readOnly: true}
  volumes:
  - {name: logs, hostPath: {path: /var/log}}
EOF
kubectl -n {{param.ns}} wait --for=condition=Ready pod/node-stats --timeout=60s
