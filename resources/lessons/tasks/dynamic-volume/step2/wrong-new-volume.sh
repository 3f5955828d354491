set -e
kubectl get pod store -o json |
  jq '{apiVersion, kind, metadata: {name: "store"}, spec} | del(.spec.nodeName)' > pod.json
kubectl delete pod/store pvc/data
kubectl apply -f pod.json -f - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: durable, accessModes: [ReadWriteOnce], resources: {requests: {storage: 3Gi}}}
EOF
kubectl wait --for=condition=Ready pod/store --timeout=120s
kubectl exec store -- sh -c 'echo 1042 > /data/orders'
