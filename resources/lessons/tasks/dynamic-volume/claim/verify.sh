. /opt/orrery/class.sh
# A claim that a pod uses is not removed, so the pod must be replaced too.
redo='To start again, run kubectl delete pvc data --wait=false, then kubectl replace --force -f pod.yaml, and apply the corrected claim'
claimed() {
  conforms pvc/data 'must(.spec.storageClassName == "durable"; "has the class \(.spec.storageClassName | shown), not durable. '"$redo"'"),
    (.spec.resources.requests.storage | must(same("1Gi"); "asks for \(.), not 1Gi. '"$redo"'")),
    must(.status.capacity.storage | same("1Gi"); "is \(.status.phase), and has no volume of 1Gi yet")'
}
provisioned() {
  local volume=$(field pvc/data .spec.volumeName)
  [ -n "$volume" ] || found 'No volume is bound to a claim named data yet' || return
  conforms "pv/$volume" 'must(.spec.csi.driver == "disk.csi.orrery"; "was not made by the driver disk.csi.orrery"),
    must(.spec.persistentVolumeReclaimPolicy == "Retain"; "has the reclaim policy \(.spec.persistentVolumeReclaimPolicy)")'
}
check 'Claim data has 1Gi of the class durable' claimed
check 'The driver provisioned its volume, which is retained' provisioned
check 'Pod store is ready' ready pod/store
guard 'Pod store uses the claim' equals data pod/store '.spec.volumes[*].persistentVolumeClaim.claimName'
guard 'Class durable uses the CSI driver' uses_driver
guard 'It retains volumes' retains
