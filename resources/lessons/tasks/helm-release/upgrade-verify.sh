. /opt/orrery/lesson.sh
release() {
  local json
  json=$(helm -n site history web -o json) || found 'Helm finds no release web in the namespace site' || return
  jq -e "last | $1" <<< "$json" ||
    found "$(jq -r 'last | "Revision \(.revision) is \(.status), from \(.chart): \(.description)"' <<< "$json")"
}
values() {
  local json
  json=$(helm -n site get values web -o json) || found 'Helm finds no release web in the namespace site' || return
  jq -e "$1" <<< "$json" || found "The values given to the release are ${json/#null/empty}"
}
own=(-n site -l app.kubernetes.io/instance=web)
updated() {
  saying 'The image is \([.items[].spec.template.spec.containers[0].image] | words)' \
    equals nginx:1.29 deployments '.items[*].spec.template.spec.containers[0].image' "${own[@]}" &&
    rolled_out "$(kubectl get deployments -o name "${own[@]}")" 3 -n site
}
check 'The release is deployed from nginx 1.1.0' release '.status == "deployed" and .chart == "nginx-1.1.0"'
check 'Its values ask for 3 replicas and a NodePort Service' values '(.replicaCount | tonumber) == 3 and .service.type == "NodePort"'
check "It has 3 ready replicas of the new chart's image" updated
guard 'The release was not reinstalled' saying 'The Deployment of the release is not the original one' \
  unchanged deployments '.items[*].metadata.uid' "${own[@]}"
check 'Its Service is a NodePort' \
  saying 'The type of the Service is \([.items[].spec.type] | words)' \
    equals NodePort services '.items[*].spec.type' -n site -l app.kubernetes.io/instance=web
