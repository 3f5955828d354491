# The file now exists on the node, but not in the container.
cp /etc/kubernetes/controller-manager.conf /etc/kubernetes/controllers.conf
