# Change only the claim. The driver grows the disk and its file system, and then the capacities follow.
kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"3Gi"}}}}'
