# Each volume copies the class's reclaim policy when it is provisioned.
# WaitForFirstConsumer delays that until the scheduler has chosen the pod's node.
kubectl apply -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: durable}
provisioner: disk.csi.orrery
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
EOF
