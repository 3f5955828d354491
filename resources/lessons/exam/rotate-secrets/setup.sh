set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir -p answers renewal
for name in {{param.key.wrong}} {{param.key.right}}; do
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 365 -subj /CN=portal.example \
    -keyout renewal/$name.key -out renewal/portal.crt
done
cat renewal/portal.crt renewal/{{param.key.right}}.key > /opt/orrery/pair
kubectl -n {{param.ns}} create secret generic portal-tls --from-file=key=renewal/{{param.key.wrong}}.key
kubectl -n {{param.ns}} create secret generic queue --from-literal=user=billing \
  --from-literal=password=example-{{param.ns}}-1
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{param.reader.env}}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{param.reader.env}}}
  template:
    metadata:
      labels: {app: {{param.reader.env}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: busybox
        command: [sleep, '86400']
        env:
        - name: QUEUE_password
          valueFrom: {secretKeyRef: {name: queue, key: password}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{param.reader.file}}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{param.reader.file}}}
  template:
    metadata:
      labels: {app: {{param.reader.file}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: busybox
        command: [sleep, '86400']
        volumeMounts: [{name: queue, mountPath: /etc/queue}]
      volumes: [{name: queue, secret: {secretName: queue}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: refunds}
spec:
  replicas: 1
  selector:
    matchLabels: {app: refunds}
  template:
    metadata:
      labels: {app: refunds}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: busybox
        command: [sleep, '86400']
        volumeMounts: [{name: queue, mountPath: /etc/queue-password, subPath: password}]
      volumes: [{name: queue, secret: {secretName: queue}}]
EOF
{{#hard}}
for name in fax-login sftp-login sms-login; do
  kubectl -n {{param.ns}} create secret generic $name --from-literal=token=example-only
done
kubectl -n {{param.ns}} label secrets fax-login sftp-login sms-login queue review=due
kubectl -n {{param.ns}} create cronjob statements --image=busybox --schedule='0 4 1 * *' -- echo sent
kubectl -n {{param.ns}} set env cronjob/statements --from=secret/sftp-login
{{/hard}}
for name in sender auditor refunds; do kubectl -n {{param.ns}} rollout status deployment/$name; done
remember pods '.items[*].metadata.uid' -n {{param.ns}} -l app={{param.reader.file}}
