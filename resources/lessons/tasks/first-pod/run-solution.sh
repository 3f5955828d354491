# Creates one Pod object. The scheduler picks a node, and that node's kubelet starts the container.
kubectl run web --image=nginx:1.27
