. /opt/orrery/trusted-images.sh
digest=$(cat /opt/orrery/digest)
pinned=registry.example/shop/api@$digest
no_tags() {
  local image list
  for image in $good registry.example/shop/api; do
    denied run shop $image || found "\`shop\` accepts the image $image, which has no digest. Add a validation that tests each image for \`@sha256:\`" || return
  done
  denied run shop registry.example/shop/api:sha256 || found '`shop` accepts a tag that is named sha256. Test for @sha256: as a whole' || return
  for list in containers initContainers; do
    denied run shop "$pinned" "$(with $list $good "$pinned")" || found "\`shop\` accepts a tag in the second entry of $list" || return
  done
  denied kubectl -n shop set image "pod/$pod" '*=registry.example/shop/api:2.0' --dry-run=server ||
    found "A pod's image can be changed to a tag. The rule must apply to UPDATE too"
}
check 'Images without a digest are rejected' from_file policy.yaml no_tags
check 'api runs from its digest' is_pinned
guard 'A digest from registry.example is accepted' accepts shop "$pinned"
guard 'A digest from another registry is rejected' \
  saying '`shop` accepts a digest from docker.io. Keep the validation with `startsWith` too' denied run shop "docker.io/library/nginx@$digest"
