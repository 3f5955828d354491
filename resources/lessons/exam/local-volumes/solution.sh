kubectl -n {{param.ns}} apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local-disk}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
# The node affinity tells the scheduler where the data is.
apiVersion: v1
kind: PersistentVolume
metadata: {name: tiles}
spec:
  storageClassName: local-disk
  capacity: {storage: {{param.size}}Gi}
  accessModes: [{{param.access.mode}}]
  persistentVolumeReclaimPolicy: Retain
  local: {path: /mnt/disks/tiles}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [{{param.node}}]}]
---
# Without volumeName, the claim would get the smallest volume that fits, which is spare.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: tiles}
spec:
  storageClassName: local-disk
  volumeName: tiles
  accessModes: [{{param.access.mode}}]
  resources: {requests: {storage: 2Gi}}
EOF
kubectl -n {{param.ns}} patch deployment tiles -p '
spec:
  template:
    spec:
      volumes:
      - {name: site, persistentVolumeClaim: {claimName: tiles}}
{{#hard}}
      - {name: scratch, emptyDir: { {{param.scratch.yaml}}sizeLimit: 64Mi }}
{{/hard}}
      containers:
      - name: nginx
        volumeMounts:
        - {name: site, mountPath: /usr/share/nginx/html, subPath: public, readOnly: true}{{#hard}}
        - {name: scratch, mountPath: /scratch}{{/hard}}'
