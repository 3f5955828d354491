. /opt/orrery/lesson.sh
again='Run kubectl delete volumesnapshot before, and apply the corrected file'
check 'before is a ready snapshot of notes' conforms volumesnapshot/before '
  (.spec.source.persistentVolumeClaimName | must(. == "notes"; "copies the claim \(shown), not notes. '"$again"'")),
  must(.status.readyToUse; .spec.volumeSnapshotClassName
    | if IN(null, "disk") then "is not ready to use yet" else "has the class \(shown), but the only class is disk. '"$again"'" end)'
