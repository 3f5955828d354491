. /opt/orrery/lesson.sh

good=registry.example/shop/api:1.0
pod=$(pods_of api -n shop | head -n 1)
denied() { [[ $("$@" 2>&1) == *ValidatingAdmissionPolicy*'denied request'* ]]; }
run() { kubectl -n "$1" run orrery-check --dry-run=server --image="$2" "${@:3}"; }
# with LIST IMAGE [FIRST]: the flag that puts a trusted image and then this one in the list.
with() {
  printf '%s{"spec": {"%s": [{"name": "a", "image": "%s"}, {"name": "b", "image": "%s"}]}}' --overrides= "$1" "${3:-$good}" "$2"
}
debug() {
  kubectl -n shop get pod "$pod" -o json | jq --arg image "$1" '.spec.ephemeralContainers += [{name: "orrery-check", image: $image}]' |
    kubectl replace --raw "/api/v1/namespaces/shop/pods/$pod/ephemeralcontainers?dryRun=All" -f -
}
# stored FILTER: prints values from the specs of the policies in the cluster.
stored() { kubectl get validatingadmissionpolicies -o json | jq -r "[.items[].spec | $1] | unique | join(\", \")"; }
lists_read() { stored '.. | .expression? // empty | scan("\\w*[cC]ontainers?\\w*")'; }

no_other() {
  local image
  conforms validatingadmissionpolicybindings 'must(.items != []; "has no policy with a binding yet. Edit `policy.yaml`, and apply it")' || return
  for image in nginx docker.io/library/nginx registry.k8s.io/pause; do
    denied run shop $image || found "\`shop\` accepts the image $image" || return
  done
  for image in registry.example.test/miner registry-example/miner docker.io/registry.example/miner other.registry.example/miner; do
    denied run shop $image || found "\`shop\` accepts the image $image. Use \`startsWith\`, and end the prefix with a slash" || return
  done
  denied run shop $good "$(with containers busybox)" || found '`shop` accepts a second container with the image busybox. Test all of the images'
}
no_init() {
  denied run shop $good "$(with initContainers busybox)" ||
    found "\`shop\` accepts an init container with the image busybox. In the cluster, the policy reads these lists: $(lists_read). Add \`initContainers\`, with that capital"
}
no_change() {
  denied kubectl -n shop set image "pod/$pod" '*=nginx' --dry-run=server ||
    found "A pod's image can be changed to nginx. In the cluster, the policy has the operations $(stored '.matchConstraints.resourceRules[].operations[]'). It needs \`CREATE\` and \`UPDATE\`"
}
no_debug() {
  denied debug busybox ||
    found "A debug container with the image busybox can be added. The policy matches $(stored '.matchConstraints.resourceRules[].resources[]'), and reads $(lists_read). It must match \`pods/ephemeralcontainers\`, and read \`ephemeralContainers\`"
}
accepts() {
  local said
  said=$(run "$@" 2>&1) || {
    [[ $said != *'no such key'* ]] || found "The policy refuses a good pod, because it reads the missing field \`${said##*no such key: }\`. Put \`?\` before that field, and \`.orValue([])\` after it" || return
    found "$1 refuses the image $2: ${said##*denied request: }"
  }
}
others_free() { accepts default nginx && accepts kube-public nginx; }
not_too_strict() {
  guard 'Images from registry.example are accepted' accepts shop $good
  guard 'They are accepted in init containers' accepts shop $good "$(with initContainers registry.example/tools/setup)"
  guard 'They are accepted in debug containers' saying '`shop` refuses a debug container from registry.example' debug $good
  guard 'Other namespaces are free' others_free
}
is_pinned() {
  local image
  image=$(field deployment/api '.spec.template.spec.containers[0].image' -n shop) || return
  [[ $image == *@sha256:* ]] || found "Deployment api has the image $image, which has no digest. Set the image to the \`imageID\` of its pod" || return
  [[ $image == registry.example/*"@$(cat /opt/orrery/digest)" ]] ||
    found "Deployment api has the image $image. Copy the whole \`imageID\` of the pod that is running" || return
  rolled_out deployment/api 1 -n shop
}
