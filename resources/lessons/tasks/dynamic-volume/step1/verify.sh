. /opt/orrery/lesson.sh
volume=pv/$(field pvc/data .spec.volumeName 2>/dev/null)
provisioned() {
  [ "$volume" != pv/ ] || found 'No volume is bound to a claim named data' || return
  equals 'disk.csi.orrery Retain' "$volume" '.spec.csi.driver} {.spec.persistentVolumeReclaimPolicy'
}
check 'Class durable uses the CSI driver' equals disk.csi.orrery storageclass/durable .provisioner
check 'It retains volumes' equals Retain storageclass/durable .reclaimPolicy
check 'Claim data has 1Gi of that class' \
  saying 'It is \(.status.phase), with the class \(.spec.storageClassName | words) and the capacity \(
    .status.capacity.storage | words)' \
  equals 'durable 1Gi' pvc/data '.spec.storageClassName} {.status.capacity.storage'
check 'The driver provisioned its volume, which is retained' provisioned
check 'Pod store is ready' ready pod/store
guard 'Pod store uses the claim' equals data pod/store '.spec.volumes[*].persistentVolumeClaim.claimName'
