. /opt/orrery/lesson.sh

# The learner picks the name, and may leave failed tries behind. The application is the newest Deployment that a
# Service selects, or else the newest of all.
app=$(kubectl get deployments,services -o json --request-timeout=3s | jq -r '
  [.items[].spec.selector.app | values] as $exposed | [.items[] | select(.kind == "Deployment")]
  | sort_by((.spec.template.metadata.labels.app | IN($exposed[])), .metadata.creationTimestamp) | last.metadata.name // ""')

deployed() { [ -n "$app" ] || found 'There is no Deployment yet.'; }

# has_image IMAGE ADVICE
has_image() {
  deployed && saying "$app has the image \\(.spec.template.spec.containers[0].image). $2" \
    equals "$1" "deployment/$app" '.spec.template.spec.containers[0].image'
}

# Its User-Agent tells this request from the learner's in the pods' logs.
answers() {
  local address
  deployed && address=$(field "service/$app" .spec.clusterIP) && backs "$app" "$app" || return
  curl -fsS -m 1 -A lesson-check "$address" ||
    found "It does not answer on port 80. Remove it with kubectl delete service $app, and expose the Deployment again."
}
