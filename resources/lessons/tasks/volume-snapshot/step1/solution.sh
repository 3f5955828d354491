kubectl apply -f - <<'EOF'
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata:
  name: before
spec:
  volumeSnapshotClassName: disk
  source:
    persistentVolumeClaimName: notes
EOF
