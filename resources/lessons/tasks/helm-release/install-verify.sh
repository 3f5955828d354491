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
running() {
  local name
  name=$(kubectl -n site get deployments -o name -l app.kubernetes.io/instance=web)
  [ -n "$name" ] || found 'The namespace site has no Deployment of a release web' || return
  rolled_out "$name" 2 -n site
}
check 'The release web is deployed from nginx 1.0.0' release '.status == "deployed" and .chart == "nginx-1.0.0"'
check 'Its values ask for 2 replicas and a NodePort Service' values '(.replicaCount | tonumber) == 2 and .service.type == "NodePort"'
check 'Its Deployment has 2 ready replicas' running
check 'Its Service is a NodePort' \
  saying 'The type of the Service is \([.items[].spec.type] | words)' \
    equals NodePort services '.items[*].spec.type' -n site -l app.kubernetes.io/instance=web
