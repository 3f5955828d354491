goal: Create a PersistentVolumeClaim `<name>` for `<count>Gi` of the StorageClass `<value>`. The pods of one node must be able to mount it for reading and writing.
command: kubectl apply
level: 2
minutes: 2
topics: [cka/persistent-volumes, ckad/volumes]
view: storage
setup: |-
  echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: <value>}, provisioner: rancher.io/local-path,
    volumeBindingMode: WaitForFirstConsumer}' | create
check: conforms pvc/<name> '.spec | want(.resources.requests.storage; "<count>Gi"), want(.storageClassName; "<value>"), want(.accessModes; ["ReadWriteOnce"]), want(.volumeMode; "Filesystem")'
manifest: |-
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: <name>
  spec:
    storageClassName: <value>
    accessModes: [ReadWriteOnce]
    resources:
      requests:
        storage: <count>Gi
answer: kubectl apply -f <manifest>
note: |-
  `ReadWriteOnce` means one node, and `ReadWriteOncePod` means one pod. This class waits for a pod, so the claim stays Pending.
alternative: sed "s/<count>Gi/$((<count> << 30))/" <manifest> | kubectl apply -f -
nearMiss: sed 's/Gi$/G/' <manifest> | kubectl apply -f -
