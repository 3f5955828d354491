# With Retain, deleting the PersistentVolume leaves its data. The new one is reserved for the claim.
kubectl get pv shop-data -o yaml |
  yq '{"apiVersion": .apiVersion, "kind": .kind, "metadata": {"name": "shop-restored"}, "spec": .spec} |
    del(.spec.claimRef.uid)' > shop-volume.yaml
kubectl delete pv shop-data
kubectl create -f shop-volume.yaml
