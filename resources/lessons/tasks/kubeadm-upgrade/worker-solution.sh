set -e
version=$(kubeadm version -o short) # Such as v1.37.0.
# kubectl runs here, because the worker has no administrator's kubeconfig.
# --force also evicts a pod without a controller, such as one from kubectl run.
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data --force
# On a worker, "kubeadm upgrade node" fetches the cluster's kubelet configuration.
ssh node01 "
set -e
sed -i s/v1.36/${version%.*}/ /etc/apt/sources.list.d/kubernetes.list
apt-get update
apt-mark unhold kubeadm kubelet
apt-get install -y kubeadm=${version#v}-1.1 kubelet=${version#v}-1.1
apt-mark hold kubeadm kubelet
kubeadm upgrade node
systemctl daemon-reload
systemctl restart kubelet
"
kubectl uncordon node01
