. /opt/orrery/lesson.sh
release() {
  local json
  json=$(helm -n site history web -o json) || found 'Helm finds no release web in the namespace site' || return
  jq -e "last | $1" <<< "$json" ||
    found "$(jq -r 'last | "Revision \(.revision) is \(.status), from \(.chart): \(.description)"' <<< "$json")"
}
own=(-n site -l app.kubernetes.io/instance=web)
restored() {
  saying 'The image is \([.items[].spec.template.spec.containers[0].image] | words)' \
    equals nginx:1.27 deployments '.items[*].spec.template.spec.containers[0].image' "${own[@]}" &&
    saying 'The type of the Service is \([.items[].spec.type] | words)' \
      equals NodePort services '.items[*].spec.type' "${own[@]}" &&
    rolled_out "$(kubectl get deployments -o name "${own[@]}")" 2 -n site
}
saved() {
  local revision
  [ -f /root/withdrawn.yaml ] || found 'The file /root/withdrawn.yaml does not exist' || return
  for revision in $(helm -n site history web -o json | jq '.[] | select(.chart == "nginx-1.1.0").revision'); do
    diff <(grep . /root/withdrawn.yaml) <(helm -n site get manifest web --revision "$revision" | grep .) && return
  done
  found 'The file differs from the manifests of every revision with that chart'
}
check 'The latest revision is a rollback to nginx 1.0.0' \
  release '.status == "deployed" and .chart == "nginx-1.0.0" and (.description | startswith("Rollback"))'
check 'The old image runs in 2 ready replicas, behind a NodePort' restored
check '/root/withdrawn.yaml has the manifests of a revision with 1.1.0' saved
