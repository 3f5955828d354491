. /opt/orrery/lesson.sh

written() {
  cat shop/staging/[kK]ustomization* | grep -q . ||
    found 'There is no saved text in /root/shop/staging/kustomization.yaml yet'
}

# builds TEST SENTENCE: both are jq, about the one Deployment that the overlay builds.
builds() {
  local output built
  written || return
  if ! output=$(kubectl kustomize shop/staging 2>/dev/null); then
    output=$(kubectl kustomize shop/staging 2>&1 | tail -1)
    case $output in
      *newTag*) found 'Kustomize reads your newTag as a number. Put it in quotes' ;;
      *accumulat*) found 'Kustomize cannot load an entry of resources. From the overlay, the path of the base is ../base' ;;
      *) output=${output#[Ee]rror: }; found "Kustomize cannot build the overlay: ${output:0:200}" ;;
    esac
    return
  fi
  built=$(yq -o json 'select(.kind == "Deployment")' <<< "$output" | jq -s .)
  jq -e 'length == 1' <<< "$built" || found "The overlay builds $(jq length <<< "$built") Deployments. List only the base under resources" || return
  jq -e "$_values .[0] | $1" <<< "$built" || found "$(jq -r ".[0] | \"$2\"" <<< "$built")"
}

includes_base() {
  local listed
  written && builds true '' || return
  listed=$(cat shop/staging/[kK]ustomization* | yq '(.resources // [])[], (.bases // [])[]')
  (cd shop/staging && xargs realpath -m <<< "$listed") | grep -x /root/shop/base ||
    found "The overlay has the resources $(xargs <<< "$listed"). List the directory of the base instead"
}

in_staging() {
  builds '.metadata | .name == "web" and .namespace == "staging"' \
    'The overlay builds \(.metadata.name) in \(.metadata.namespace // "no namespace"). Set namespace: staging'
}

has_replicas() {
  builds '.spec.replicas == 2' 'The overlay builds web with replicas: \(.spec.replicas). An entry under replicas needs name: web and count: 2'
}

has_image() {
  builds '.spec.template.spec.containers[0].image | same("nginx:1.27")' \
    'The overlay builds web with the image \(.spec.template.spec.containers[0].image). An entry under images needs name: nginx and the new tag'
}

base_is_intact() {
  saying 'A file in /root/shop/base has changed. Undo that edit: the base has 1 replica of nginx:1.26' intact /opt/orrery/base.sha256
}
