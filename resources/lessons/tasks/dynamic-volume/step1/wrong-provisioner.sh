kubectl apply -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: durable}
provisioner: csi-disk
reclaimPolicy: Retain
volumeBindingMode: WaitForFirstConsumer
EOF
