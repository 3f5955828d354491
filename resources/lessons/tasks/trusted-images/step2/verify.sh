. /opt/orrery/lesson.sh
digest=$(cat /opt/orrery/digest)
pinned=registry.example/shop/api@$digest
run() { kubectl -n shop run orrery-check --dry-run=server --image="$@" 2>&1; }
denied() { [[ $(run "$@") == *ValidatingAdmissionPolicy*'denied request'* ]] || found "shop accepts a pod with $1${2:+ and a second image with a tag}"; }
no_tags() {
  denied registry.example/shop/api:1.0 && denied registry.example/shop/api && denied registry.example/shop/api:sha256 &&
    denied "$pinned" --overrides='{"spec": {"containers": [{"name": "a", "image": "'"$pinned"'"},
      {"name": "b", "image": "registry.example/shop/api:1.0"}]}}' &&
    denied "$pinned" --overrides='{"spec": {"initContainers": [{"name": "first", "image": "registry.example/shop/api:1.0"}]}}' ||
    return
  local said=$(kubectl -n shop set image "pod/$(pods_of api -n shop | head -n 1)" '*=registry.example/shop/api:2.0' --dry-run=server 2>&1)
  [[ $said == *ValidatingAdmissionPolicy*'denied request'* ]] || found "A pod's image can be changed to a tag"
}
is_pinned() {
  local image=$(field deployment/api '.spec.template.spec.containers[0].image' -n shop)
  [[ $image == registry.example/*"@$digest" ]] || found "api uses the image $image" || return
  rolled_out deployment/api 1 -n shop
}
accepts() {
  local said
  said=$(run "$pinned") || found "shop answers: ${said##*denied request: }"
}
check 'api runs from its digest' is_pinned
check 'Images without a digest are rejected' no_tags
guard 'A digest from registry.example is accepted' accepts
guard 'A digest from another registry is rejected' denied "docker.io/library/nginx@$digest"
