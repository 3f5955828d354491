. /opt/orrery/lesson.sh
release() { helm -n site history web -o json | jq -e "last | $1"; }
values() { helm -n site get values web -o json | jq -e "$1"; }
own=(-n site -l app.kubernetes.io/instance=web)
updated() {
  equals nginx:1.29 deployments '.items[*].spec.template.spec.containers[0].image' "${own[@]}" &&
    rolled_out "$(kubectl get deployments -o name "${own[@]}")" 3 -n site
}
check 'The release is deployed from nginx 1.1.0' release '.status == "deployed" and .chart == "nginx-1.1.0"'
check 'Its values ask for 3 replicas and a NodePort Service' values '.replicaCount == 3 and .service.type == "NodePort"'
check "It has 3 ready replicas of the new chart's image" updated
guard 'The release was not reinstalled' unchanged deployments '.items[*].metadata.uid' "${own[@]}"
