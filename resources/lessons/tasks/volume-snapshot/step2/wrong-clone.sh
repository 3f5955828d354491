sed 's/name: notes/name: restored/' claim.yaml > restored.yaml
echo '  dataSource: {kind: PersistentVolumeClaim, name: notes}' >> restored.yaml
kubectl apply -f restored.yaml
kubectl patch deployment notes -p 'spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: restored}}]}}}'
