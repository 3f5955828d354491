# The claim binds to the smaller, empty volume.
kubectl -n {{param.ns}} apply -f - <<'EOF'
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local-disk}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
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
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: tiles}
spec:
  storageClassName: local-disk
  accessModes: [{{param.access.mode}}]
  resources: {requests: {storage: 2Gi}}
EOF
kubectl -n {{param.ns}} patch deployment tiles -p '
spec:
  template:
    spec:
      volumes:
      - {name: site, persistentVolumeClaim: {claimName: tiles}}
      - {name: scratch, emptyDir: { {{param.scratch.yaml}}sizeLimit: 64Mi }}
      containers:
      - name: nginx
        volumeMounts:
        - {name: site, mountPath: /usr/share/nginx/html, subPath: public, readOnly: true}
        - {name: scratch, mountPath: /scratch}'
