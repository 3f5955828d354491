. /opt/orrery/lesson.sh
# A copy, in which the base has one more Deployment, the file one more key, and an overlay uses only the component.
copy=$(mktemp -d)
cp -r /root/parcel/. $copy
mkdir $copy/probe
echo '{resources: [../base], components: [../components/{{param.helper}}]}' > $copy/probe/kustomization.yaml
sed 's/worker/later/' $copy/base/worker.yaml > $copy/base/later.yaml
echo '- later.yaml' >> $copy/base/kustomization.yaml
echo LATER=yes >> $copy/overlays/{{param.overlay.on}}/carrier.env
build() { kubectl kustomize $copy/$1 | yq -o json . | jq -s 'map({(.kind + "/" + .metadata.name): .}) | add'; }
component=$(build probe 2>/dev/null) overlay=$(build overlays/{{param.overlay.on}} 2>/dev/null)
rm -r $copy
has() { jq -e "$2" <<< "$1" | grep -q true; }
helper='([.[].spec.template.spec | (.containers + .initContainers)[]? | select(.name == "{{param.helper}}")] | length == 1) and
  (."Deployment/api".spec.template.spec | .containers + .initContainers
  | length == 2 and any(.[]; .name == "{{param.helper}}" and (.image | test("busybox"))
    and (.command + .args // [] | join(" ") | test("sleep infinity"))))'
included() {
  has "$overlay" "$helper" &&
    prints components/{{param.helper}} yq .components /root/parcel/overlays/{{param.overlay.on}}/kustomization.y*ml
}
applied() {
  local name
  for name in api worker front; do rolled_out deployment/$name 1 -n {{param.overlay.on}} || return; done
  kubectl -n {{param.overlay.on}} exec deployment/api -c {{param.helper}} -- true &&
    prints '^practice-7$' kubectl -n {{param.overlay.on}} exec deployment/worker -- printenv CARRIER_KEY
}
untouched() {
  md5sum -c /opt/orrery/base.md5 && kubectl kustomize /root/parcel/overlays/{{param.overlay.off}} | cmp - /opt/orrery/other.yaml
}
check 'The component adds {{param.helper}} to api' \
  saying 'Built on the base, it does not add that container, with its image and command, to api alone' has "$component" "$helper"
check 'The overlay uses the component' saying 'It does not list the component, or does not build with that container' included
check 'worker gets a Secret that is generated from carrier.env, with a hash in its name' \
  saying 'In what the overlay builds, worker has no such Secret with a key for each line' has "$overlay" '
  ."Deployment/worker".spec.template.spec.containers[0].envFrom[0].secretRef.name as $name
  | ($name | startswith("carrier-")) and (.["Secret/" + $name].data | has("CARRIER_KEY") and has("LATER"))'
check 'The overlay is applied, and its pods are ready' applied
{{#hard}}
check 'The component generates the ConfigMap, without a hash' has "$component" '."ConfigMap/{{param.helper}}".data.RATE == "10"'
check 'Exactly the Deployments of the back tier get the owner' \
  saying 'With one more such Deployment in the base, another set of objects has the owner' has "$overlay" '
  [.[].metadata | select(.{{param.patch.field}}.owner == "logistics").name] | sort == ["api", "later", "worker"]'
{{/hard}}
guard 'The base and the other overlay are unchanged' untouched
