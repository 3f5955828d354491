# Selects the volume by a label, and makes the volume source read-only.
kubectl -n {{param.ns}} create -f - <<'EOF'
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local-disk}, reclaimPolicy: Retain,
  provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: tiles, labels: {content: tiles}}, spec: {
  storageClassName: local-disk, capacity: {storage: {{param.size}}Gi}, accessModes: [{{param.access.mode}}],
  local: {path: /mnt/disks/tiles/}, nodeAffinity: {required: {nodeSelectorTerms: [
    {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [{{param.node}}]}]}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: tiles}, spec: {storageClassName: local-disk,
  selector: {matchLabels: {content: tiles}}, accessModes: [{{param.access.mode}}],
  resources: {requests: {storage: 2Gi}}}}
EOF
kubectl -n {{param.ns}} patch deployment tiles --type=json -p '
- {op: add, path: /spec/template/spec/volumes, value: [{name: a, emptyDir: { {{param.scratch.yaml}}sizeLimit: 64Mi }},
    {name: b, persistentVolumeClaim: {claimName: tiles, readOnly: true}}]}
- {op: add, path: /spec/template/spec/containers/0/volumeMounts, value: [{name: a, mountPath: /scratch/},
    {name: b, mountPath: /usr/share/nginx/html, subPath: public}]}'
