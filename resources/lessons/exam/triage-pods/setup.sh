set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
mkdir -p answers
# NAME:POOL:MEGABYTES
for worker in a:batch:30 b:batch:70 c:batch:120 d:live:180 e:live:10; do
  IFS=: read -r name pool size <<< "$worker"
  $k run worker-$name --image=polinux/stress --labels=pool=$pool --command -- stress --vm 1 --vm-bytes ${size}M \
    --vm-hang 0
done
$k create serviceaccount mailer
$k create configmap mailer --from-literal=smtp-host=mail.internal
$k create -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: gateway}
spec:
  containers:
  - name: proxy
    image: busybox
    command: [sh, -c, &log 'for n in $(seq $FIRST $((FIRST + 23))); do
        case $((n * n % 7)) in 0) level=ERROR;; 1) level=WARN;; *) level=INFO;; esac;
        echo "$level request $n took $((n * 37 % 900))ms";
      done; echo "INFO alerts are on for ERROR and WARN"; exec sleep infinity']
    env: [{name: FIRST, value: '100'}]
  - name: auth
    image: busybox
    command: [sh, -c, *log]
    env: [{name: FIRST, value: '500'}]
---
apiVersion: v1
kind: Pod
metadata: {name: importer}
spec:
  containers:
  - name: importer
    image: busybox
    command:
    - sh
    - -c
    - |
      echo "import started"
      if rm /state/retry 2>/dev/null; then exec sleep infinity; fi
      touch /state/retry
      echo "fatal: bad checksum in batch $(echo $HOSTNAME {{param.ns}} | md5sum | cut -c1-8)"
      exit 3
    volumeMounts: [{name: state, mountPath: /state}]
  volumes: [{name: state, emptyDir: {}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mailer}
spec:
  selector:
    matchLabels: {app: mailer}
  template:
    metadata:
      labels: {app: mailer}
    spec:
      serviceAccountName: {{param.fault.account}}
      containers:
      - name: mailer
        image: nginx
        command: [ngnix, -g, 'daemon off;']
        env:
        - {name: SMTP_HOST, valueFrom: {configMapKeyRef: {name: mailer, key: {{param.fault.key}}}}}
EOF
eventually equals '1 true' pod/importer \
  '.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready' -n {{param.ns}}
$k wait --for=condition=Ready pod/gateway --timeout=60s
$k logs importer --previous | tail -1 > /opt/orrery/crash.txt
$k logs gateway --all-containers | grep '^{{param.severity}} ' | sort > /opt/orrery/lines.txt
for pod in gateway importer worker-{a,b,c}; do remember pod/$pod .metadata.uid -n {{param.ns}}; done
remember configmap/mailer .data -n {{param.ns}}
eventually $k top pod worker-e
