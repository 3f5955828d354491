set -e
. /opt/orrery/lesson.sh
kubectl create namespace depot
kubectl create namespace {{param.ns}}
kubectl -n depot create deployment inventory --image=nginx
kubectl -n depot expose deployment inventory --port=80
# app NAME HOST_NETWORK
app() {
  kubectl -n {{param.ns}} create deployment $1 --image=busybox --dry-run=client -o json -- sleep infinity |
    jq ".spec.template.spec += {hostNetwork: $2, terminationGracePeriodSeconds: 1}" | kubectl create -f -
}
app crawler false
app monitor true
{{#hard}}
app outpost false
{{/hard}}
kubectl -n {{param.ns}} wait --for=condition=Available deployments --all --timeout=90s
