. /opt/orrery/lesson.sh
ns={{param.ns}}
runs_on_claims() {
  rolled_out statefulset/journal 2 -n $ns && satisfies statefulset/journal '.spec
    | any(.volumeClaimTemplates[]; .metadata.name == "data" and .spec.resources.requests.storage == "2Gi")
    and any(.template.spec.containers[].volumeMounts[]?; .name == "data" and (.mountPath | rtrimstr("/")) == "/data")' \
    -n $ns && for index in 0 1; do
    equals '{{param.class}} Bound' pvc/data-journal-$index '.spec.storageClassName} {.status.phase' -n $ns || return
  done
}
# The volume's size, because the claim's status follows only at the kubelet's next sync.
has_size() {
  local volume
  volume=$(field "pvc/data-$1" .spec.volumeName -n $ns) || return
  [ -n "$volume" ] || found "The claim data-$1 is not bound to any volume" || return
  saying "The volume of $1 has "'\(.spec.capacity.storage)' equals "$2" "pv/$volume" .spec.capacity.storage
}
grown() { has_size journal-0 3Gi && has_size journal-1 2Gi; }
check 'The class has the requested driver and settings' \
  equals 'disk.csi.orrery true WaitForFirstConsumer {{param.reclaim.policy}}' storageclass/{{param.class}} \
  '.provisioner} {.allowVolumeExpansion} {.volumeBindingMode} {.reclaimPolicy'
check 'It is the only default class' satisfies storageclasses '[.items[].metadata
  | select(.annotations."storageclass.kubernetes.io/is-default-class" == "true").name] == ["{{param.class}}"]'
{{#hard}}
check 'A quota limits this class alone to {{param.quota}}Gi' satisfies resourcequotas '[.items[].spec.hard] | add
  | ."{{param.class}}.storageclass.storage.k8s.io/requests.storage" == "{{param.quota}}Gi"
  and (has("requests.storage") | not)' -n $ns
{{/hard}}
check 'journal has 2 ready replicas, each on its own claim' runs_on_claims
{{#hard}}
check 'Its claims have the requested retention' equals '{{param.claims.scaled}} {{param.claims.deleted}}' \
  statefulset/journal '.spec.persistentVolumeClaimRetentionPolicy["whenScaled", "whenDeleted"]' -n $ns
{{/hard}}
check 'Only the volume of journal-0 has grown to 3Gi' grown
guard 'The class standard still exists' field storageclass/standard .metadata.name
