# The class of a claim cannot be changed. This one was never bound, so replacing it loses nothing.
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
