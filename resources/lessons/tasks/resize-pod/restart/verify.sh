. /opt/orrery/heap.sh
# The history also has the resize of the first pod, but only a resize of this pod can have restarted its container.
resized() {
  conforms pod/heap 'amount("a memory limit of"; .spec.containers[0].resources.limits.memory; "128Mi"; "128Mi"),
    must(.metadata.generation > 1; "was created with 128Mi, and not resized. Replace it with 64Mi in the file, and then resize it"),
    must(.status.containerStatuses[0].restartCount > 0; "has not restarted its container yet")' && happened ' pods/resize default/heap'
}
check 'heap was resized in place, and main restarted' resized
check 'HEAP_MB is 128' saying 'In pod `heap`, HEAP_MB \(if . == "" then "cannot be read now" else "is \(.)" end)' \
  prints '^128$' kubectl exec heap -- printenv HEAP_MB
guard 'Only a resize of memory restarts main' restarts_for_memory
