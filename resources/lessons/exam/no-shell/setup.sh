set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
mkdir debug
eventually $k get serviceaccount default
$k create -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: issuer}
spec:
  volumes: [{name: state, emptyDir: {}}]
  initContainers:
  - name: prepare
    image: busybox
    command: [sh, -c, 'for name in license session; do echo $name $ID | md5sum | cut -c1-16 > /state/$name; done']
    env: [{name: ID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}]
    volumeMounts: [{name: state, mountPath: /state}]
  containers:
  - {name: issuer, image: traefik/whoami, volumeMounts: [{name: state, mountPath: /state}]}
---
apiVersion: v1
kind: Pod
metadata: {name: nightly}
spec:
  restartPolicy: Never
  containers:
  - {name: nightly, image: busybox, command: [sh, -c, 'echo "record $((RANDOM + 100)) has no owner" > /dev/termination-log; exit 4']}
---
apiVersion: v1
kind: Pod
metadata: {name: loader, labels: {app: loader}}
spec:
  containers:
  - {name: loader, image: busybox, command: [sh, -c, 'ls $SOURCE'], env: [{name: SOURCE, value: /import/today}]}
---
apiVersion: v1
kind: Service
metadata: {name: loader}
spec: {selector: {app: loader}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: sync}
spec:
  replicas: 1
  selector: {matchLabels: {app: sync}}
  template:
    metadata: {labels: {app: sync}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: sync, image: busybox, command: [sh, -c, 'echo the remote refused our key; exit 1']}
{{#hard}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: audit}
spec:
  replicas: 1
  selector: {matchLabels: {app: audit}}
  template:
    metadata: {labels: {app: audit}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: audit, image: busybox, command: [sh, -c, 'echo stopping; echo the ledger is locked > {{param.path}}; exit 2']}
{{/hard}}
EOF
$k wait --for=condition=Ready pod/issuer
eventually equals Failed pod/nightly .status.phase -n {{param.ns}}
field pod/nightly '.status.containerStatuses[0].state.terminated.message' -n {{param.ns}} > /opt/orrery/message.txt
echo {{param.file.name}} "$(field pod/issuer .metadata.uid -n {{param.ns}})" | md5sum | cut -c1-16 > /opt/orrery/state.txt
for pod in issuer nightly loader; do remember pod/$pod .metadata.uid -n {{param.ns}}; done
remember service/loader .spec.selector -n {{param.ns}}
