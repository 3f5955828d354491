echo 'KUBELET_EXTRA_ARGS="--anonymous-auth=false --authorization-mode=Webhook --read-only-port=0"' > /etc/default/kubelet
systemctl restart kubelet
