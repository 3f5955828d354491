set -e
kubectl drain controlplane --ignore-daemonsets --delete-emptydir-data
apt-get install -y --allow-change-held-packages kubelet=1.36.3-1.1 kubectl=1.36.3-1.1
kubectl uncordon controlplane
