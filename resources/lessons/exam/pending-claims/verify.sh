. /opt/orrery/lesson.sh
ns={{param.ns}}
bound() { equals "$1 Bound" pvc/$1 '.spec.volumeName} {.status.phase' -n $ns; }
retained() {
  for name in permits deeds minutes; do equals Retain pv/$name .spec.persistentVolumeReclaimPolicy || return; done
}
originals() {
  for name in permits deeds minutes; do
    saying "The volume $name was deleted" unchanged pv/$name '.metadata.uid} {.metadata.deletionTimestamp' &&
      unchanged pvc/$name .metadata.uid -n $ns || return
  done
}
{{#hard}}
released() {
  saying 'The claim is still there' satisfies pvc 'all(.items[]; .metadata.name != "drafts")' -n $ns &&
    saying 'A pod still uses the claim' \
      satisfies pods 'all(.items[].spec.volumes[]?; .persistentVolumeClaim.claimName != "drafts")' -n $ns &&
    saying 'Its finalizers were edited' not happened " (patch|update) persistentvolumeclaims $ns/drafts .*finalizers"
}
{{/hard}}
check 'permits is bound to its volume' bound permits
check 'deeds is bound to its volume' bound deeds
check 'minutes is bound to its volume' bound minutes
check 'The three volumes outlive their claims' retained
{{#hard}}
check 'spare is reserved for ballots' equals "$ns ballots Available" pv/spare \
  '.spec.claimRef.namespace} {.spec.claimRef.name} {.status.phase'
check 'drafts is gone, and nothing uses it' released
{{/hard}}
guard 'The claims and volumes are the original ones' originals
