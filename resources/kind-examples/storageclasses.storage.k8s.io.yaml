# Creates a volume for each claim that names this class.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: example-sc
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer # The volume is created once its pod has a node.
reclaimPolicy: Delete # Retain keeps the volume when its claim is deleted.
