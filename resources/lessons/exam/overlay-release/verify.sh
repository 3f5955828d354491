. /opt/orrery/lesson.sh
overlay=notes/overlays/{{param.ns}}
objects=$(kubectl kustomize $overlay 2>/dev/null | yq -o json 2>/dev/null)
# An overlay that copies the base would not follow a change to it.
copy=$(mktemp -d)
cp -r notes $copy && echo 'commonAnnotations: {origin: base}' >> $copy/notes/base/kustomization.yaml
changed=$(kubectl kustomize $copy/$overlay 2>/dev/null)
rm -r $copy
built() {
  prints 'origin: base' echo "$changed" &&
    jq -es 'def the($kind): first(.[] | select(.kind == $kind)); '"$1" <<< "$objects"
}
applied() {
  built 'length > 0' && kubectl diff -k $overlay && backs {{param.ns}}-notes {{param.ns}}-notes -n {{param.ns}}
}
check 'The overlay builds the base, with the namespace and prefix' built \
  'all(.metadata.namespace == "{{param.ns}}") and ([the("Deployment", "Service", "ConfigMap")] | length == 3) and
    all(.metadata.name | startswith("{{param.ns}}-"))'
check 'It sets the replicas and the image' built \
  'the("Deployment").spec | .replicas == {{param.replicas}} and
  .template.spec.containers[0].image == "nginx:{{param.tag}}"'
{{#hard}}
check 'It gives the container {{param.change.text}}' built \
  'the("Deployment").spec.template.spec.containers | length == 1 and (.[0] | {{param.change.test}})'
{{/hard}}
check 'It changes LOG_LEVEL in the generated ConfigMap' built \
  'the("ConfigMap") | .data == {LOG_LEVEL: "{{param.level}}", PAGE_SIZE: "20"} and
    (.metadata.name | test("settings-.{10}$"))'
{{#hard}}
check 'It labels the objects and pods, and no selector' built \
  'all(.[], the("Deployment").spec.template; .metadata.labels.stage == "{{param.ns}}") and
    all(.spec.selector | tostring | contains("stage") | not)'
check 'It leaves out the pod debug' built 'all(.kind != "Pod")'
{{/hard}}
check 'The cluster runs what the overlay builds' applied
guard 'The base is unchanged' sha256sum -c /opt/orrery/base.sha256
