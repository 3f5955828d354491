. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
revisions() { helm history $1 $ns -o json | jq -e "$2"; }
is_good() { [ "$(yq -o json 'del(."USER-SUPPLIED VALUES")' | jq -cS .)" = "$(cat /opt/orrery/values.json)" ]; }
saved() { is_good < /root/good-values.yaml; }
rolled_back() {
  revisions bulletin 'any(.[]; .description == "Rollback to {{param.target.revision}}") and .[-1].status == "deployed"' &&
    helm get values bulletin $ns -o yaml | is_good && rolled_out deployment/bulletin-nginx {{param.target.replicas}} $ns
}
# runs RELEASE TEAM
runs() {
  revisions $1 'length > 1 and .[-1].status == "deployed"' && rolled_out deployment/$1-httpd 1 $ns &&
    helm get values $1 $ns -o json | jq -e ".podLabels.team == \"$2\""
}
check 'failed-image.txt names the image of the failed upgrade' grep -Eq 'nginx:1\.72\.4\b' /root/failed-image.txt
check 'good-values.yaml has the supplied values of the right revision' saved
check 'bulletin is rolled back to that revision, and ready' rolled_back
check 'finder is deployed and ready, with its other values' runs finder search
{{#hard}}
check 'almanac runs again with its values' runs almanac history
{{/hard}}
