set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
mkdir review
# deploy NAME REPLICAS MIB REQUESTS. The load comes from a Secret, so that a manifest does not show it.
deploy() {
  $k create secret generic $1 --from-literal=LOAD="--vm 1 --vm-bytes $3M --vm-hang 0 $5"
  $k create -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $2
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: polinux/stress
        command: [sh, -c, 'exec stress \$LOAD']
        envFrom: [{secretRef: {name: $1}}]
        resources: $4
EOF
}
deploy tiles 3 50 '{requests: {cpu: 10m, memory: 80Mi}}'
deploy {{param.short.name}} 1 90 '{requests: {cpu: 10m, memory: 64Mi}}'
deploy {{param.short.other}} 1 30 '{requests: {cpu: 10m, memory: 64Mi}}'
deploy {{param.idle.name}} 1 20 '{requests: {cpu: 150m, memory: 64Mi}}'
deploy {{param.idle.other}} 1 110 '{requests: {cpu: 150m, memory: 160Mi}, limits: {cpu: 150m}}' '--cpu 1'
for name in notes scratch; do eventually $k run $name --image=busybox -- sleep infinity; done
# run NAME RESOURCES COMMAND
run() {
  $k create -f - <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1},
    spec: {containers: [{name: $1, image: polinux/stress, command: [$3], resources: $2}]}}"
}
run timer '{limits: {memory: 32Mi}}' 'sleep, infinity'
{{#hard}}
run solver '{requests: {cpu: 50m}, limits: {cpu: 80m}}' 'stress, --cpu, "1"'
remember pod/solver .metadata.uid -n {{param.ns}}
{{/hard}}
for name in tiles {{param.short.other}} {{param.idle.other}}; do
  $k rollout status deployment/$name
  remember deployment/$name .spec -n {{param.ns}}
done
# The first samples include the start of each program.
sleep 30
eventually $k top pod timer
