. /opt/orrery/lesson.sh
again='Run kubectl delete storageclass durable, and apply the corrected file'
uses_driver() {
  conforms storageclass/durable 'must(.provisioner == "disk.csi.orrery"; "has the provisioner \(.provisioner), but the driver is disk.csi.orrery. '"$again"'")'
}
retains() { conforms storageclass/durable 'must(.reclaimPolicy == "Retain"; "has reclaimPolicy \(.reclaimPolicy). '"$again"'")'; }
