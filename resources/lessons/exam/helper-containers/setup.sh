set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create configmap tracker-page --from-literal=index.html='Tracker on @POD@'
$k create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: tracker}
spec:
  selector:
    matchLabels: {app: tracker}
  template:
    metadata:
      labels: {app: tracker}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: app
        image: busybox
        command:
        - sh
        - -c
        - |
          mkdir -p /www /var/log/tracker
          httpd -p 80 -h /www
          while true; do
            echo "parcel $RANDOM signed" >> /var/log/tracker/audit.log
            echo "parcel $RANDOM moved" >> /var/log/tracker/events.log
            sleep 10
          done
---
apiVersion: batch/v1
kind: Job
metadata: {name: export}
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
      - name: export
        image: busybox
        command: [sh, -c, 'until wget -qO- localhost:9000; do sleep 2; done']
      - name: proxy
        image: busybox
        command: [sh, -c, 'echo 310 rows > /tmp/index.html; exec httpd -f -p 9000 -h /tmp']
EOF
remember deployment/tracker '.spec.template.spec.containers[?(@.name=="app")].command' -n {{param.ns}}
remember job/export '.spec.template.spec.containers[?(@.name=="export")].command' -n {{param.ns}}
field job/export '.spec.template.spec.containers[1].command' -n {{param.ns}} > /opt/orrery/proxy-command
$k rollout status deployment/tracker
