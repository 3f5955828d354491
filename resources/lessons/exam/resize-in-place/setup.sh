set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
mkdir -p answers
eventually kubectl -n {{param.ns}} get serviceaccount default
# pod NAME ROLE RESOURCES
pod() {
  kubectl -n {{param.ns}} create -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: $1, labels: {role: $2}}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - {name: main, image: busybox, command: [sleep, '86400'], resources: {$3}}
EOF
}
pod clip-a clip ''
pod clip-b clip 'limits: {memory: 32Mi}'
pod clip-c clip 'limits: {cpu: 20m, memory: 32Mi}'
pod clip-d clip 'requests: {ephemeral-storage: 10Mi}'
pod encoder job 'requests: {cpu: 50m, memory: 32Mi}, limits: {cpu: 100m, memory: 64Mi}'
{{#hard}}
pod subtitles job 'limits: {cpu: 50m, memory: 64Mi}'
remember pod/subtitles .metadata.uid -n {{param.ns}}
{{/hard}}
kubectl -n {{param.ns}} create -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: mixer}
spec:
  replicas: 1
  selector:
    matchLabels: {app: mixer}
  template:
    metadata:
      labels: {app: mixer}
    spec:
      terminationGracePeriodSeconds: 1
      initContainers:
      - {name: samples, image: busybox, command: [echo, loaded]}
      containers:
      - name: mixer
        image: busybox
        command: [sleep, '86400']
        resources:
          requests: {cpu: 20m, memory: 64Mi}
          limits: {cpu: 80m, memory: 128Mi}
EOF
kubectl -n {{param.ns}} wait --for=condition=Ready pod/encoder
remember pod/encoder '.status.containerStatuses[0].containerID' -n {{param.ns}}
