# The ReplicaSet lets go, but the Service does not select by this label.
kubectl label pods -l state=suspect pod-template-hash-
