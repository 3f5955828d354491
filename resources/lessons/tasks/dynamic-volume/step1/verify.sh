. /opt/orrery/lesson.sh
volume=pv/$(field pvc/data .spec.volumeName 2>/dev/null)
check 'Class durable uses the CSI driver' equals disk.csi.orrery storageclass/durable .provisioner
check 'It retains volumes' equals Retain storageclass/durable .reclaimPolicy
check 'Claim data has 1Gi of that class' \
  equals 'durable 1Gi' pvc/data '.spec.storageClassName} {.status.capacity.storage'
check 'The driver provisioned its volume, which is retained' \
  equals 'disk.csi.orrery Retain' "$volume" '.spec.csi.driver} {.spec.persistentVolumeReclaimPolicy'
check 'Pod store is ready' ready pod/store
guard 'Pod store uses the claim' equals data pod/store '.spec.volumes[*].persistentVolumeClaim.claimName'
