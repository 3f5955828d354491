. /opt/orrery/lesson.sh
check 'Both limits fit the archive, and are at most 100Mi' conforms job/pack '
  (amount("a sizeLimit of"; pod.volumes | named("work").emptyDir.sizeLimit; "30Mi"; "100Mi"),
    amount("an ephemeral-storage limit of"; main.resources.limits."ephemeral-storage"; "30Mi"; "100Mi"))
  + ". Change the file, save it, and replace the Job"'
check 'pack has completed' conforms job/pack 'must(.status.succeeded > 0;
  if .status.failed > 0 then "has a pod that failed. The limits need room for 30Mi and for the logs" else "is still running" end)'
