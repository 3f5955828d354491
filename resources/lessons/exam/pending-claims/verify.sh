. /opt/orrery/lesson.sh
ns={{param.ns}}
bound() { equals "$1 Bound" pvc/$1 '.spec.volumeName} {.status.phase' -n $ns; }
retained() {
  for name in permits deeds minutes; do equals Retain pv/$name .spec.persistentVolumeReclaimPolicy || return; done
}
originals() {
  for name in permits deeds minutes; do
    unchanged pv/$name .metadata.uid && unchanged pvc/$name .metadata.uid -n $ns || return
  done
}
{{#hard}}
released() {
  satisfies pods,pvc 'all(.items[].metadata.name; . != "drafts" and . != "proofreader")' -n $ns &&
    not happened " (patch|update) persistentvolumeclaims $ns/drafts .*finalizers"
}
{{/hard}}
check 'permits is bound to its volume' bound permits
check 'deeds is bound to its volume' bound deeds
check 'minutes is bound to its volume' bound minutes
check 'The three volumes outlive their claims' retained
{{#hard}}
check 'spare is reserved for ballots' equals "$ns ballots Available" pv/spare \
  '.spec.claimRef.namespace} {.spec.claimRef.name} {.status.phase'
check 'drafts is gone, with the pod that used it' released
{{/hard}}
guard 'The claims and volumes are the original ones' originals
