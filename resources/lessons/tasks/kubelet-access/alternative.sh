echo 'KUBELET_EXTRA_ARGS="--anonymous-auth=false --read-only-port=10255"' > /etc/default/kubelet
systemctl restart kubelet
