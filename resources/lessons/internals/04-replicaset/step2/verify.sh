. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
adopted() {
  if ! field pod/mine .metadata.name && has_pods 3; then
    found 'The controller replaced the pod before you did. Delete one pod, create yours, and then step'
  else saying 'It has not been reconciled yet. Choose Step' satisfies pod/mine .metadata.ownerReferences; fi
}
check 'The controller has seen the pod mine' adopted
predicted adopts 'Read the line Controlled By' \
  'A ReplicaSet counts pods by its selector, and never compares them with its template'
