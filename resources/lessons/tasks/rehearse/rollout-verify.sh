. /opt/orrery/replace-pod.sh
outlives() {
  finished || return
  answers "$address" && return
  satisfies deployment/web '.spec.template.spec.containers[0].lifecycle.preStop' || lacks preStop || return
  saying 'A pod stops answering within 3 seconds of its deletion, with the hook `\(.spec.template.spec.containers[0].lifecycle.preStop | tojson)`. Make the hook sleep for 5 seconds' \
    satisfies deployment/web false
}
replace_pod
check 'A deleted pod keeps answering' outlives
guard 'The Service sends requests only to pods that listen' only_listening_pods_are_ready
guard 'web has at least 3 replicas' enough_replicas
