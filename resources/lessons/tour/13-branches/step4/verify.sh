. /opt/orrery/branches.sh
restarted() {
  saying 'No restart of web has been requested in this cluster.' \
    prints restartedAt field deployment/web .spec.template.metadata.annotations
}
finished() { saying 'No rolling update has replaced the pods.' restarted && rolled_out deployment/web 3; }
check 'web was restarted with a rolling update' restarted
check 'Three new pods are ready' finished
guard 'You are in a cluster where no pod was deleted' no_pod_deleted \
  'Pods were deleted in this cluster. Click Branch above the map, or use Go back… to return to before the deletion.'
