# The controller manager gives each node a part of this range. It must be the range that the network plugin expects.
kubeadm init --pod-network-cidr=10.244.0.0/16
