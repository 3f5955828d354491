set -e
version=$(kubeadm version -o short) # Such as v1.37.0.
# --force also evicts a pod without a controller, such as one from kubectl run.
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data --force
ssh node01 "
set -e
apt-mark unhold kubelet
apt-get install -y kubelet=${version#v}-1.1
apt-mark hold kubelet
systemctl daemon-reload
systemctl restart kubelet
"
kubectl uncordon node01
