set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: receipts}
spec:
  replicas: 2
  selector:
    matchLabels: {app: receipts}
  template:
    metadata:
      labels: {app: receipts}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: receipts
        image: busybox
        command:
        - sh
        - -c
        - echo $$ > /tmp/receipts.pid && echo receipts ready > /spool/index.html && exec httpd -f -p 8000 -h /spool
        securityContext: {privileged: true}
        volumeMounts:
        - {name: spool, mountPath: /spool}
      volumes:
      - {name: spool, hostPath: {path: /srv/spool, type: DirectoryOrCreate}}
EOF
kubectl -n {{param.ns}} expose deployment receipts --port=80 --target-port=8000
remember deployment/receipts '.spec.template.spec.containers[0].command' -n {{param.ns}}
kubectl -n {{param.ns}} rollout status deployment/receipts
