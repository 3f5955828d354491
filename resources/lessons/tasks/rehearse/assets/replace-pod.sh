. /opt/orrery/lesson.sh
answers() { curl -fsS -m 1 "http://$1/"; }

# replace_pod: once the rollout has finished, deletes a pod and sets $address to its address.
replace_pod() {
  local pod
  kubectl rollout status deployment/web --timeout=45s >/dev/null 2>&1 || return
  pod=$(pods_of web | head -1)
  address=$(field "pod/$pod" .status.podIP)
  kubectl delete "pod/$pod" --wait=false >/dev/null 2>&1
  sleep 3
}

# lacks FIELD: explains why the Deployment does not have the field.
lacks() {
  yq . /root/web.yaml || found "\`web.yaml\` is not valid YAML. Put 8 spaces before the first of your new lines" || return
  ! grep -q "$1" /root/web.yaml ||
    found "\`web.yaml\` has \`$1\`, but Deployment \`web\` does not. Run \`kubectl apply -f web.yaml\`. If that reports an unknown field, check the indentation" || return
  found "The container of Deployment \`web\` has no \`$1\` yet. Add it to \`web.yaml\`, save, and apply the file"
}

finished() {
  [ -n "$address" ] && return
  conforms deployment/web 'main.readinessProbe | (.httpGet // .tcpSocket).port // 80
    | must(IN(80, "http"); "probes port `\(.)`, but its server listens on port 80. Correct the file, and apply it")' &&
    found 'The rollout of Deployment `web` has not finished. Wait for `kubectl rollout status deployment/web`, and check again'
}

only_listening_pods_are_ready() {
  local addresses endpoint
  finished || return
  addresses=$(field endpointslices '.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]' -l kubernetes.io/service-name=web)
  [ -n "$addresses" ] || found 'Service `web` has no ready endpoints. Wait for its pods, and check again' || return
  for endpoint in $addresses; do
    answers "$endpoint" && continue
    satisfies deployment/web '.spec.template.spec.containers[0].readinessProbe' || lacks readinessProbe || return
    found "The pod at $endpoint is ready, but does not answer yet. Make its \`readinessProbe\` send a request to port 80"
    return
  done
}

enough_replicas() { conforms deployment/web 'must(.spec.replicas >= 3; "has `replicas: \(.spec.replicas)`. Set it back to 3")'; }
