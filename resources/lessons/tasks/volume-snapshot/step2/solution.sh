sed 's/name: notes/name: restored/' claim.yaml > restored.yaml
echo '  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: before}' >> restored.yaml
kubectl apply -f restored.yaml
