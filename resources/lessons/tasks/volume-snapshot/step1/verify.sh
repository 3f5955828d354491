. /opt/orrery/lesson.sh
check 'before is a ready snapshot of notes' conforms volumesnapshot/before \
  'want(.spec.source.persistentVolumeClaimName; "notes"), want(.status.readyToUse; true)'
