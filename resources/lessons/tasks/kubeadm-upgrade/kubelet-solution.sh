set -e
version=$(kubeadm version -o short) # Such as v1.37.0.
apt-mark unhold kubelet kubectl
apt-get install -y "kubelet=${version#v}-*" "kubectl=${version#v}-*"
apt-mark hold kubelet kubectl
# The package replaced the file, but the old process is still running.
systemctl daemon-reload
systemctl restart kubelet
kubectl uncordon controlplane
