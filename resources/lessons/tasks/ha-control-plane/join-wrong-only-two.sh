set -e
key=$(kubeadm init phase upload-certs --upload-certs | tail -1)
join=$(kubeadm token create --print-join-command)
ssh controlplane-2 "$join --control-plane --certificate-key $key"
for node in controlplane-3 node01; do ssh $node "$join"; done
