. /opt/orrery/lesson.sh
good=registry.example/shop/api:1.0
pod=$(pods_of api -n shop | head -n 1)
denied() { [[ $("$@" 2>&1) == *ValidatingAdmissionPolicy*'denied request'* ]]; }
run() { kubectl -n "$1" run orrery-check --dry-run=server --image="$2" "${@:3}"; }
# with LIST IMAGE: the flag that puts a trusted image and then this one in the list.
with() {
  printf '%s{"spec": {"%s": [{"name": "a", "image": "%s"}, {"name": "b", "image": "%s"}]}}' --overrides= "$1" $good "$2"
}
debug() {
  kubectl -n shop get pod "$pod" -o json | jq --arg image "$1" '.spec.ephemeralContainers += [{name: "orrery-check", image: $image}]' |
    kubectl replace --raw "/api/v1/namespaces/shop/pods/$pod/ephemeralcontainers?dryRun=All" -f -
}
no_other() {
  local image
  for image in nginx registry.example.test/miner registry-example/miner docker.io/registry.example/miner \
    other.registry.example/miner docker.io/library/nginx registry.k8s.io/pause; do
    denied run shop $image || found "shop accepts the image $image" || return
  done
  denied run shop $good "$(with containers busybox)" || found 'shop accepts a second container with the image busybox'
}
no_init() {
  denied run shop $good "$(with initContainers busybox)" || found 'shop accepts an init container with the image busybox'
}
no_change() {
  denied kubectl -n shop set image "pod/$pod" '*=nginx' --dry-run=server || found "A pod's image can be changed to nginx"
}
no_debug() { denied debug busybox || found 'A debug container with the image busybox can be added'; }
accepts() {
  local said
  said=$(run "$@" 2>&1) || found "$1 answers: ${said##*denied request: }"
}
check 'Images from other registries are rejected' no_other
check 'The same holds for init containers' no_init
check 'The same holds for a changed image' no_change
check 'The same holds for debug containers' no_debug
guard 'Images from registry.example are accepted' accepts shop $good
guard 'They are accepted in init containers' accepts shop $good "$(with initContainers registry.example/tools/setup)"
guard 'They are accepted in debug containers' saying 'shop refuses a debug container from registry.example' debug $good
others_free() { accepts default nginx && accepts kube-public nginx; }
guard 'Other namespaces are free' others_free
