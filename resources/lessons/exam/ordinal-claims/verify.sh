. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
running() {
  rolled_out statefulset/journal 2 $ns && satisfies statefulset/journal '.spec
    | (.template.spec.containers[0] | .image == "nginx:1.27" and any(.volumeMounts[]; .name == "data" and .mountPath == "/data"))
    and any(.volumeClaimTemplates[]; .metadata.name == "data" and (.spec | .accessModes == ["ReadWriteOnce"]
      and .resources.requests.storage == "1Gi"))' $ns && equals standard pvc/data-journal-1 .spec.storageClassName $ns
}
restored() {
  equals restored pvc/data-journal-0 .spec.volumeName $ns && prints March kubectl exec journal-0 $ns -- cat /data/journal.txt
}
cleaned() {
  satisfies pvc 'all(.items[]; .metadata.name | test("^work-spool-[12]$") | not)' $ns &&
    equals Retain "pv/$(cat /opt/orrery/volume-{{param.keep.ordinal}})" .spec.persistentVolumeReclaimPolicy &&
    not kubectl get "pv/$(cat /opt/orrery/volume-{{param.keep.other}})"
}
{{#hard}}
larger() {
  equals 2Gi statefulset/spool '.spec.volumeClaimTemplates[0].spec.resources.requests.storage' $ns &&
    equals "$(field statefulset/spool .metadata.uid $ns)" pod/spool-0 '.metadata.ownerReferences[0].uid' $ns
}
{{/hard}}
kept() {
  unchanged pod/spool-0 .metadata.uid $ns && unchanged pvc/work-spool-0 '.metadata.uid} {.metadata.deletionTimestamp' $ns
}
check 'journal has 2 ready pods, each with its claim' running
check 'journal-0 has the restored data' restored
check 'Its claims are deleted {{param.retention.text}}' equals '{{param.retention.scaled}} {{param.retention.deleted}}' statefulset/journal \
  '.spec.persistentVolumeClaimRetentionPolicy.whenScaled} {.spec.persistentVolumeClaimRetentionPolicy.whenDeleted' $ns
check 'The unused claims are gone, and only the volume of spool-{{param.keep.ordinal}} survives' cleaned
{{#hard}}
check 'spool asks for 2Gi, and owns its pod' larger
{{/hard}}
guard 'spool-0 and its claim were not replaced' kept
