set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
$k create configmap logging --from-literal=LOG_LEVEL=warn
$k create -f - <<'EOF'
apiVersion: v1
kind: ConfigMap
metadata: {name: front}
data:
  default.conf: |
    log_format brief '$remote_addr $request_uri $status';
    server {
      listen 80;
      access_log /tmp/requests.log brief;
      location / {
        return 200 "front\n";
      }
      location = /healthz {
        return 200 "ok\n";
      }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  replicas: 1
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      terminationGracePeriodSeconds: 1
      volumes: [{name: config, configMap: {name: front}}]
      containers:
      - {name: nginx, image: "nginx:1.27", volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]}
{{#hard}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: archiver}
spec:
  replicas: 1
  selector: {matchLabels: {app: archiver}}
  template:
    metadata: {labels: {app: archiver}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: archiver
        image: busybox
        command:
        - sh
        - -c
        - mkdir -p /var/log/archiver; seq 25 | sed 's/^/archived box /' >> /var/log/archiver/run.log; sleep infinity
{{/hard}}
EOF
for name in worker mailer; do
  $k create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $name}
spec:
  replicas: 1
  selector: {matchLabels: {app: $name}}
  template:
    metadata: {labels: {app: $name}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: $name
        image: busybox
        command: [sh, -c, 'echo logging at level \$LOG_LEVEL; sleep infinity']
        envFrom: [{configMapRef: {name: logging}}]
EOF
done
for name in front worker mailer{{#hard}} archiver{{/hard}}; do
  $k rollout status deployment/$name
  remember deployment/$name ".spec.template.spec.containers[?(@.name!='log')]['image','command']" -n {{param.ns}}
done
