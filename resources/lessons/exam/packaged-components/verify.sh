. /opt/orrery/lesson.sh
ns={{param.ns}}
releases=$(timeout 10 helm list -A -o json 2>/dev/null)
listed() { jq -e "$1" <<< "$releases"; }
upgraded() { listed 'any(.[]; .name == "portal" and .chart == "nginx-1.1.0" and .status == "deployed")'; }
has_values() {
  helm get values portal -n $ns --all -o json | jq -e '.podLabels.team == "web" and .resources.requests.cpu == "20m"
    and (.replicaCount | tostring) == "{{param.change.replicas}}" and .service.type == "{{param.change.type}}"' &&
    rolled_out deployment/portal-nginx {{param.change.replicas}} -n $ns
}
failed_is_gone() {
  listed 'all(.[]; .namespace != "trials" or .status == "uninstalled")' &&
    satisfies deployments '.items == []' -n trials
}
# objects FILTER: the filter is true of the YAML documents on stdin.
objects() { yq -o json | jq -se "map(values) | $1"; }
rendered() {
  objects '(map(.kind) | sort) == ["Deployment", "Service"] and all(.[].metadata;
    .name == "docs-httpd" and .labels."helm.sh/chart" == "httpd-1.0.0")' < /root/docs/base/chart.yaml
}
customized='.metadata.namespace == "{{param.target}}" and .spec.replicas == 2
  and (.spec.template.spec.containers | length == 1 and (.[0] | {{param.patch.test}}))'
overlay_is_right() {
  kubectl kustomize /root/docs/live | objects "any(.[]; .kind == \"Deployment\" and $customized)" &&
    grep -q '\.\./base' /root/docs/live/[kK]ustomization* && kubectl kustomize /root/docs/base |
    objects 'any(.[]; .kind == "Deployment" and .spec.replicas == 1
      and (.spec.template.spec.containers[0] | (.env // .resources.limits) == null))'
}
applied() {
  satisfies deployment/docs-httpd "$customized" -n {{param.target}} &&
    rolled_out deployment/docs-httpd 2 -n {{param.target}} && responds docs-httpd 80 -n {{param.target}} &&
    listed 'all(.[]; .name != "docs")'
}
check 'portal runs chart version 1.1.0' upgraded
check 'It has {{param.change.text}}, and its earlier values' has_values
check 'The failed release is uninstalled' failed_is_gone
check 'chart.yaml holds only the Deployment and the Service' rendered
{{#hard}}
check 'The overlay makes the three changes' overlay_is_right
check 'Its objects run in {{param.target}}' applied
{{/hard}}
guard 'The working release preview is still installed' \
  listed 'any(.[]; .namespace == "staging" and .status == "deployed")'
