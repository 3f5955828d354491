. /opt/orrery/branches.sh
restarted() {
  [ "$(field deployment/web .metadata.generation)" -gt 1 ] &&
    prints restartedAt field deployment/web .spec.template.metadata.annotations ||
    found 'No restart of web has been requested in this cluster.'
}
finished() { restarted && rolled_out deployment/web 3; }
check 'web was restarted with a rolling update' restarted
check 'Three new pods are ready' finished
guard 'You are in a cluster where no pod was deleted' no_pod_deleted \
  'Pods were deleted in this cluster. Click Branch above the map, or use Go back… to return to before the deletion.'
