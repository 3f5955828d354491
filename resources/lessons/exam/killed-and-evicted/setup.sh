set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
mkdir findings
$k create secret generic {{param.hungry.name}} --from-literal=LOAD='--vm 1 --vm-bytes 150M --vm-hang 0'
$k create secret generic {{param.hungry.other}} --from-literal=LOAD='--vm 1 --vm-bytes 20M --vm-hang 0'
container() {
  echo "{name: $1, image: polinux/stress, command: [sh, -c, 'exec stress \$LOAD'], envFrom: [{secretRef: {name: $1}}],
        resources: {requests: {memory: 32Mi}, limits: {memory: 64Mi}}}"
}
$k create -f - <<EOF
apiVersion: v1
kind: LimitRange
metadata: {name: memory}
spec:
  limits: [{type: Container, max: {memory: 256Mi}, defaultRequest: {memory: 16Mi}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: thumbs}
spec:
  replicas: 1
  selector: {matchLabels: {app: thumbs}}
  template:
    metadata: {labels: {app: thumbs}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - $(container decode)
      - $(container store)
---
apiVersion: batch/v1
kind: Job
metadata: {name: bundle}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      volumes: [{name: work, emptyDir: {sizeLimit: {{param.disk.size}}}}]
      containers:
      - name: bundle
        image: busybox
        command: [sh, -c, 'dd if=/dev/zero of=/work/bundle bs=1M count=100 && sleep 25']
        resources: {limits: {ephemeral-storage: {{param.disk.limit}}}}
        volumeMounts: [{name: work, mountPath: /work}]
{{#hard}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: index}
spec:
  replicas: 1
  selector: {matchLabels: {app: index}}
  template:
    metadata: {labels: {app: index}}
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
      - {name: prepare, image: busybox, command: ["true"]}
      containers:
      - {name: index, image: nginx, resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {cpu: 100m, memory: 96Mi}}}
{{/hard}}
EOF
eventually equals Evicted pods '.items[0].status.reason' -l job-name=bundle -n {{param.ns}}
field pods '.items[0].status.message' -l job-name=bundle -n {{param.ns}} > /opt/orrery/evicted.txt
last='.items[0].status.containerStatuses[?(@.name=="{{param.hungry.name}}")].lastState.terminated'
eventually equals OOMKilled pods "$last.reason" -l app=thumbs -n {{param.ns}}
field pods "$last.exitCode" -l app=thumbs -n {{param.ns}} > /opt/orrery/code
remember limitrange/memory .spec -n {{param.ns}}
remember deployment/thumbs '.spec.template.spec.containers[*].command' -n {{param.ns}}
remember deployment/thumbs '.spec.template.spec.containers[?(@.name=="{{param.hungry.other}}")].resources' -n {{param.ns}}
remember secret/{{param.hungry.name}} .data -n {{param.ns}}
remember job/bundle '.spec.template.spec.containers[0].command' -n {{param.ns}}
