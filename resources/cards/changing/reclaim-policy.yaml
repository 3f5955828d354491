goal: Change the reclaim policy of PersistentVolume `<name>` to `Retain`.
command: kubectl patch
level: 2
topics: [cka/volume-types, cka/persistent-volumes, ckad/volumes]
view: storage
setup: |
  echo '{apiVersion: v1, kind: PersistentVolume, metadata: {name: <name>}, spec: {capacity: {storage: 1Gi},
    accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete, hostPath: {path: /tmp/<name>}}}' | create
check: conforms persistentvolume/<name> 'want(.spec.persistentVolumeReclaimPolicy; "Retain")'
answer: kubectl patch pv <name> -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
note: The volume and its data then stay when the claim is deleted. Only a StorageClass calls this field `reclaimPolicy`.
alternative: |-
  kubectl get pv <name> -o yaml | sed 's/Policy: Delete/Policy: Retain/' | kubectl replace -f -
nearMiss: kubectl patch pv <name> -p '{"spec":{"reclaimPolicy":"Retain"}}'
