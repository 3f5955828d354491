kubectl apply -f - <<'EOF'
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata:
  name: before
spec:
  volumeSnapshotClassName: standard
  source:
    persistentVolumeClaimName: notes
EOF
