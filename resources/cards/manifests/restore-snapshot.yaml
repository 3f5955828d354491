goal: Create a 1Gi ReadWriteOnce claim `<name>` of the class `disk`, to be filled from a VolumeSnapshot `<other>`. It will stay Pending here.
command: kubectl apply
level: 3
minutes: 2
topics: [cka/storage-classes]
view: storage
check: |-
  conforms pvc/<name> '.spec | want(.storageClassName; "disk"), want(.accessModes; ["ReadWriteOnce"]), amount(.resources.requests.storage; "1Gi"), want(.dataSource; {apiGroup: "snapshot.storage.k8s.io", kind: "VolumeSnapshot", name: "<other>"})'
manifest: |-
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: <name>
  spec:
    storageClassName: disk
    accessModes: [ReadWriteOnce]
    resources:
      requests: {storage: 1Gi}
    dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: <other>}
answer: kubectl apply -f <manifest>
note: A restore makes a new volume, which must be at least as large as the snapshot.
alternative: sed 's/1Gi/1024Mi/' <manifest> | kubectl apply -f -
nearMiss: sed '/dataSource/d' <manifest> | kubectl apply -f -
