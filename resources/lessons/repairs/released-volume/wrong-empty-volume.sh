# The pod starts on an empty volume.
kubectl -n shop delete pvc data
kubectl -n shop create -f - <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  storageClassName: standard
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 1Gi}
EOF
