# Three pods of this size do not fit into the quota.
kubectl -n shop set resources deployment catalog --limits=memory=512Mi
