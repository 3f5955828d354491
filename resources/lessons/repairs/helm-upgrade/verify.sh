. /opt/orrery/lesson.sh
deployed() {
  local last
  last=$(helm -n shop history storefront -o json | jq -er 'last | "\(.status), on the chart \(.chart)"') &&
    [ "$last" = 'deployed, on the chart nginx-1.1.0' ] ||
    found "${last:+The latest revision is }${last:-Helm finds no release storefront in shop}"
}
same_values() {
  diff <(helm -n shop get values storefront --all -o json | jq -S .) \
    <(helm -n shop get values storefront --all -o json --revision 1 | jq -S .)
}
updated() {
  equals nginx:1.29 deployment/storefront '.spec.template.spec.containers[0].image' -n shop &&
    rolled_out deployment/storefront 2 -n shop
}
check 'The release is deployed on chart version 1.1.0' deployed
check 'The release has the values from before the pipeline ran' saying 'The release has other values now' \
  same_values
check "Deployment storefront has 2 ready replicas of that chart's image" updated
check 'Service storefront responds on port 80' prints nginx responds storefront 80 -n shop
guard 'The first revision is still in the history' saying 'The history no longer starts with the original revision' \
  equals "$(cat /opt/orrery/first-revision)" secret/sh.helm.release.v1.storefront.v1 .metadata.uid -n shop
