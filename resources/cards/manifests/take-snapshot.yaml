goal: Create a VolumeSnapshot `<name>` of a claim `<other>`, with the snapshot class `disk`. No driver runs here, so it will not become ready.
command: kubectl apply
level: 3
minutes: 2
topics: [cka/storage-classes]
view: api-server
setup: bare_kind snapshot.storage.k8s.io/v1 VolumeSnapshot
check: conforms volumesnapshot/<name> '.spec | want(.volumeSnapshotClassName; "disk"), want(.source.persistentVolumeClaimName; "<other>")'
manifest: |-
  apiVersion: snapshot.storage.k8s.io/v1
  kind: VolumeSnapshot
  metadata:
    name: <name>
  spec:
    volumeSnapshotClassName: disk
    source:
      persistentVolumeClaimName: <other>
answer: kubectl apply -f <manifest>
note: A snapshot is in the namespace of its claim. Wait for `readyToUse` before you rely on it.
alternative: yq -o json . <manifest> | kubectl create -f -
nearMiss: sed 's/volumeSnapshotClassName/storageClassName/' <manifest> | kubectl apply -f -
