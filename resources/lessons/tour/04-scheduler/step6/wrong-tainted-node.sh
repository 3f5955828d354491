# Its taint keeps the pod off this node.
kubectl label node controlplane zone=east
