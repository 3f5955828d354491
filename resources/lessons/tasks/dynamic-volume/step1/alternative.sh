kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
kubectl create -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: durable
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: disk.csi.orrery
reclaimPolicy: Retain
EOF
