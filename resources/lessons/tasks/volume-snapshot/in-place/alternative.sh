{ cat claim.yaml; echo '  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: before}'; } |
  kubectl apply -f - 2> result.txt || true
