set -e
# The key decrypts the uploaded CAs. It lasts two hours.
key=$(kubeadm init phase upload-certs --upload-certs | tail -1)
join=$(kubeadm token create --print-join-command)
# One at a time, because each join changes etcd's membership.
ssh controlplane-2 "$join --control-plane --certificate-key $key"
ssh controlplane-3 "$join --control-plane --certificate-key $key"
