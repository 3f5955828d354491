. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
inside() { kubectl exec deployment/photos $ns -- "$@"; }
# volume PATH FILTER: prints the filter's value for the volume that the pod mounts at PATH.
volume() {
  rolled_out deployment/photos 1 $ns && kubectl get deployment photos -o json $ns |
    jq -er --arg path "$1" '.spec.template.spec |
    (.containers[0].volumeMounts[]? | select(.mountPath | rtrimstr("/") | test("^" + $path + "$")) | .name) as $name |
    .volumes[] | select(.name == $name) | '"$2"
}
on_claim() { volume /data '.persistentVolumeClaim.claimName == "photos-data"'; }
claimed() {
  on_claim && between {{param.size}} {{param.size}} "$(field pvc/photos-data .spec.resources.requests.storage $ns)" &&
    equals 'standard {{param.access.mode}}' pvc/photos-data '.spec.storageClassName} {.spec.accessModes[*]' $ns
}
kept() { on_claim && [ "$(inside cat /data/catalog.db)" = "$(cat /opt/orrery/catalog.db)" ]; }
in_memory() {
  between {{param.cache}} {{param.cache}} "$(volume /cache '.emptyDir | select(.medium == "Memory").sizeLimit')"
}
# A template without a class gets the default, which is standard.
per_pod() {
  between 1Gi 1Gi "$(volume /scratch \
    '.ephemeral.volumeClaimTemplate.spec |
    select((.storageClassName // "standard") == "standard").resources.requests.storage')"
}
has_info() {
  volume '/etc/pod(/info)?' 'tostring | contains("{{param.info.path}}")' &&
    prints '{{param.info.expect}}' inside cat /etc/pod/info
}
check 'photos-data has the size, class and access mode, and is mounted at /data' claimed
check 'catalog.db is on the claim, with its content' kept
check 'An update stops the old pod first' equals Recreate deployment/photos .spec.strategy.type $ns
check '/cache is in memory, and limited to {{param.cache}}' in_memory
{{#hard}}
check '/scratch is a generic ephemeral volume of 1Gi' per_pod
check "/etc/pod/info holds the pod's {{param.info.text}}" has_info
{{/hard}}
