. /opt/orrery/lesson.sh
again='Remove it with kubectl delete service api, and expose the Deployment again'
selects() {
  kubectl get service api ||
    found 'There is no Service api yet. kubectl expose needs --port, and --cluster-ip must not name an address that is taken.' || return
  local endpoints=$(endpoints_of api)
  [ -n "$endpoints" ] && [ "$endpoints" = "$(pods_of api)" ] ||
    found "The Service has the selector $(field service/api .spec.selector), and the endpoints: $(xargs <<< "${endpoints:-none}"). $again"
}
answers() {
  saying "The Service has the port \\(.spec.ports[0].port). $again" satisfies service/api 'any(.spec.ports[]; .port == 80)' &&
    responds api 80
}
check 'The endpoints of the Service api are the pods of api' selects
check 'It answers on port 80' answers
