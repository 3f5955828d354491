. /opt/orrery/lesson.sh
# The request that an init container repeats until it succeeds. One that fails is repeated by the kubelet.
awaited() {
  field deployment/storefront .spec.template.spec -n shop | jq -er '.initContainers[]? | select(.restartPolicy == null)
    | .command + .args // [] | join(" ") | gsub("\n"; "; ") | gsub("2>&1|&>"; "") | sub("^(/bin/)?(ba)?sh -e?c +"; "")
    | select(test("break|exit 0") | not) | sub("^[; ]*(echo [^;|&]*(;|&&)[; ]*)*"; "") | "(wget|curl|nc) [^;|&]*" as $request
    | capture("^((until|while !) +(?<loop>\($request));[; ]*do[; ]|(?<once>\($request))(&&[^;|]*)?[; ]*$)")
    | .loop // .once'
}
waits() {
  local request service
  request=$(awaited) || found 'New pods would start without waiting for the back end' || return
  for service in $(field services '.items[*].metadata.name' -n shop); do
    grep -Eq "[/ \"']$service([^a-z0-9-]|\$)" <<< "$request" && backs backend "$service" -n shop && return
  done
  found 'What new pods wait for does not lead to the Deployment backend'
}
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
check 'New pods wait for the back end, and find it' waits
