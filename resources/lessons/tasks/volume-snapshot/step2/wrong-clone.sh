sed 's/name: notes/name: restored/' claim.yaml > restored.yaml
echo '  dataSource: {kind: PersistentVolumeClaim, name: notes}' >> restored.yaml
kubectl apply -f restored.yaml
