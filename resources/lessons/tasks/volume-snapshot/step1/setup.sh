set -e
. /opt/orrery/lesson.sh
kubectl apply -f volume-snapshots.yaml
eventually kubectl apply -f csi-disk.yaml
kubectl -n kube-system rollout status deployment/csi-disk-controller
kubectl -n kube-system rollout status daemonset/csi-disk-node
cat > claim.yaml <<'EOF'
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: notes
spec:
  storageClassName: disk
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
EOF
kubectl apply -f claim.yaml
kubectl apply -f notes.yaml
kubectl rollout status deployment/notes
kubectl exec deploy/notes -- sh -c 'echo a year of work > /data/notes'
