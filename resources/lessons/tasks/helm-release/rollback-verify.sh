. /opt/orrery/lesson.sh
release() { helm -n site history web -o json | jq -e "last | $1"; }
own=(-n site -l app.kubernetes.io/instance=web)
restored() {
  equals nginx:1.27 deployments '.items[*].spec.template.spec.containers[0].image' "${own[@]}" &&
    equals NodePort services '.items[*].spec.type' "${own[@]}" &&
    rolled_out "$(kubectl get deployments -o name "${own[@]}")" 2 -n site
}
saved() {
  local revision
  for revision in $(helm -n site history web -o json | jq '.[] | select(.chart == "nginx-1.1.0").revision'); do
    diff <(grep . /root/withdrawn.yaml) <(helm -n site get manifest web --revision "$revision" | grep .) && return
  done
  return 1
}
check 'The latest revision is a rollback to nginx 1.0.0' \
  release '.status == "deployed" and .chart == "nginx-1.0.0" and (.description | startswith("Rollback"))'
check 'The old image runs in 2 ready replicas, behind a NodePort' restored
check '/root/withdrawn.yaml has the manifests of a revision with 1.1.0' saved
