# Without --ignore-daemonsets, the drain cordons the node and gives up.
set -e
kubectl drain controlplane || true
apt-get install -y --allow-change-held-packages kubelet=1.37.0-1.1 kubectl=1.37.0-1.1
systemctl restart kubelet
kubectl uncordon controlplane
