. /opt/orrery/lesson.sh
from_snapshot() {
  conforms pvc/restored '.spec | (must(.dataSource; "has no dataSource, so its volume would be empty"),
    must(.dataSource.kind == "VolumeSnapshot"; "has a dataSource of the kind \(.dataSource.kind), not VolumeSnapshot"),
    must(.dataSource.name == "before"; "names the snapshot \(.dataSource.name), not before"),
    must(.storageClassName == "disk"; "has the class \(.storageClassName | shown), not disk"),
    (.resources.requests.storage | must(milli >= ("1Gi" | milli); "asks for \(.), but the snapshot has 1Gi")))
    + ". Run kubectl delete pvc restored, and apply the corrected file"'
}
