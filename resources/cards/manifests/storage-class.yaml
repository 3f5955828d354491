goal: Create a StorageClass `<name>` for the provisioner `rancher.io/local-path`. Its volumes are created only once a pod needs them, and stay when their claims are deleted.
command: kubectl apply
level: 2
minutes: 2
topics: [cka/storage-classes]
view: storage
check: conforms storageclass/<name> 'want(.provisioner; "rancher.io/local-path"), want(.volumeBindingMode; "WaitForFirstConsumer"), want(.reclaimPolicy; "Retain")'
manifest: |-
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: <name>
  provisioner: rancher.io/local-path
  volumeBindingMode: WaitForFirstConsumer
  reclaimPolicy: Retain
answer: kubectl apply -f <manifest>
note: A StorageClass has no `spec`. These three fields cannot be changed later.
alternative: |-
  sed '$a allowVolumeExpansion: true' <manifest> | kubectl apply -f -
nearMiss: sed '/reclaimPolicy/d' <manifest> | kubectl apply -f -
