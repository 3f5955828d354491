# The printed command has a new bootstrap token, and the hash by which the node recognizes the cluster's CA.
ssh node01 "$(kubeadm token create --print-join-command)"
