. /opt/orrery/lesson.sh
check 'restored comes from the snapshot' conforms pvc/restored 'want(.spec.dataSource.name; "before"), want(.status.phase; "Bound")'
check 'notes mounts it' yields 'Looking up the claim at /data' restored mounted_claim /data deployment/notes
check 'The file is back' yields 'Reading /data/notes' 'a year of work' kubectl exec deploy/notes -- cat /data/notes
