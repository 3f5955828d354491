. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
revisions() { helm history $1 $ns -o json | jq -e "$2"; }
is_good() { [ "$(yq -o json 'del(."USER-SUPPLIED VALUES")' | jq -cS .)" = "$(cat /opt/orrery/values.json)" ]; }
saved() { is_good < /root/good-values.yaml; }
rolled_back() {
  revisions bulletin 'any(.[]; .description == "Rollback to {{param.target.revision}}") and .[-1].status == "deployed"' &&
    helm get values bulletin $ns -o yaml | is_good || found 'bulletin is not at a rollback to that revision' || return
  rolled_out deployment/bulletin-nginx {{param.target.replicas}} $ns
}
# runs RELEASE TEAM
runs() {
  revisions $1 'length > 1 and .[-1].status == "deployed"' || found "$1 has no later revision that is deployed" || return
  helm get values $1 $ns -o json | jq -e ".podLabels.team == \"$2\"" || found "$1 has lost a value" || return
  rolled_out deployment/$1-httpd 1 $ns
}
# After 10 revisions, Helm itself drops the first.
finder_is_repaired() {
  local image cpu container='.spec.template.spec.containers[0]'
  runs finder search || return
  revisions finder '.[0].revision > 1' ||
    saying 'finder has lost its history' unchanged secret/sh.helm.release.v1.finder.v1 .metadata.uid $ns || return
  read -r image cpu <<< "$(helm get manifest finder $ns | yq -o json . |
    jq -r "select(.kind == \"Deployment\")$container"' | "\(.image) \(.resources.requests.cpu // 0)"')"
  equals "$image" deployment/finder-httpd "$container.image" $ns &&
    between "$cpu" "$cpu" "$(field deployment/finder-httpd "$container.resources.requests.cpu" $ns | grep . || echo 0)" ||
    found 'The Deployment differs from what the release holds'
}
check 'failed-image.txt names the image of the failed upgrade' grep -Eq 'nginx:1\.72\.4\b' /root/failed-image.txt
check 'good-values.yaml has the supplied values of the right revision' \
  saying 'The file is missing, or holds other values' saved
check 'bulletin is rolled back to that revision, and ready' rolled_back
check 'finder is deployed and ready, with its other values' finder_is_repaired
{{#hard}}
check 'almanac runs again with its values' runs almanac history
{{/hard}}
