set -e
. /opt/orrery/lesson.sh
mkdir -p /root/report
for namespace in north south; do
  kubectl create namespace $namespace
  eventually kubectl -n $namespace get serviceaccount default
done
# container NAME MILLICORES MIB. The load comes from a Secret, so that a pod's manifest does not show it.
container() {
  kubectl -n $namespace create secret generic $1 --from-literal=LOAD="--cpu 1 --vm 1 --vm-bytes $3M --vm-hang 0" >&2
  echo "{name: $1, image: polinux/stress, command: [sh, -c, 'exec stress \$LOAD'], envFrom: [{secretRef: {name: $1}}],
    resources: {requests: {cpu: 10m}, limits: {cpu: $2m}}}"
}
pod() {
  kubectl -n $namespace create -f - <<< "{apiVersion: v1, kind: Pod, metadata: {name: $1, labels: {billing: $2}},
    spec: {containers: [$3]}}"
}
for entry in north/indexer north/planner south/encoder south/mailer; do
  namespace=${entry%/*} name=${entry#*/} cpu=60 memory=40
  [ $entry != {{param.pods.cpu}} ] || cpu=180
  [ $entry != {{param.pods.memory}} ] || memory=150
  pod $name metered "$(container $name $cpu $memory)"
done
namespace=north
pod trainer flat "$(container trainer 300 260)"
pod pipeline flat "$(container fetch 30 20), $(container parse 120 45), $(container store 50 110)"
kubectl -n south create -f - <<'EOF'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: edge}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: edge}}
  template:
    metadata: {labels: {app: edge}}
    spec:
      containers:
      - name: proxy
        image: busybox
        command: [sh, -c, 'echo upstream check status=503; echo upstream check status=429; sleep infinity']
      - name: access
        image: busybox
        command:
        - sh
        - -c
        - |
          awk -v pod=${HOSTNAME##*-} 'BEGIN { for (i = 1; i <= 40; i++) {
            n = (i * 7 + pod * 3) % 13
            printf "request=%d path=/item/%d status=%d bytes=%d\n", pod * 1000 + i, i * 37 % 90,
              n == 0 ? 503 : n == 5 ? 429 : 200, n == 2 ? 503 : n == 8 ? 429 : 600 + i * 9
          } }'
          sleep infinity
EOF
kubectl -n south rollout status statefulset/edge
kubectl -n south logs -l app=edge -c access --tail=-1 | grep status={{param.status}} | sort > /opt/orrery/requests.log
test -s /opt/orrery/requests.log
# The route that breaks must be the only one.
kubectl delete apiservice v1.metrics.k8s.io --ignore-not-found
kubectl -n kube-system get {{param.route.object}} -o yaml |
  sed 's|{{param.route.good}}|{{param.route.bad}}|' | kubectl replace -f -
kubectl -n kube-system get {{param.access.object}} -o yaml |
  sed 's|{{param.access.good}}|{{param.access.bad}}|' | kubectl replace -f -
kubectl -n kube-system delete pods -l k8s-app=metrics-server
