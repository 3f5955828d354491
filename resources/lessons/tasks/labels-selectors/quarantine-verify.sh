. /opt/orrery/lesson.sh
pod=$(cat /opt/orrery/suspect)
released() {
  saying 'Its labels still match the selector of the Deployment, `app=shop,env=prod`. Change one of those two labels' \
    equals '' "$pod" .metadata.ownerReferences
}
replaced() {
  local endpoints
  endpoints=$(field endpointslices '.items[*].endpoints[*].targetRef.name' -l kubernetes.io/service-name=shop)
  if [[ $endpoints == *"${pod#pod/}"* ]]; then
    found "${pod#pod/} is still an endpoint, because its labels match the selector of the Service, app=shop,env=prod."
  else [ "$(wc -w <<< "$endpoints")" = 2 ] || found "The endpoints are: ${endpoints:-none}."; fi
}
kept() {
  kubectl get "$pod" || found 'It was deleted, so nothing is left to examine. Go back to before that command, or restart the lesson.' || return
  ready "$pod"
}
check 'No ReplicaSet owns the suspect pod' released
check 'The Service has 2 endpoints, and the suspect pod is not one of them' replaced
guard 'The suspect pod still runs' kept
guard 'The Deployment has 2 ready replicas' rolled_out deployment/shop 2
