. /opt/orrery/lesson.sh
check 'Both limits fit the archive, and are at most 100Mi' conforms job/pack '
  amount("sizeLimit"; pod.volumes | named("work").emptyDir.sizeLimit; "30Mi"; "100Mi"),
  amount("ephemeral-storage limit"; main.resources.limits."ephemeral-storage"; "30Mi"; "100Mi")'
check 'pack has completed' conforms job/pack 'must(.status.succeeded > 0; "has no pod that succeeded")'
