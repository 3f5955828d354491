set -e
# A drain cordons the node and evicts its pods. DaemonSet pods and static pods stay.
kubectl drain controlplane --ignore-daemonsets --delete-emptydir-data
apt-mark unhold kubelet kubectl
apt-get install -y kubelet=1.36.3-1.1 kubectl=1.36.3-1.1
apt-mark hold kubelet kubectl
# The package replaced the file, but the old process is still running.
systemctl daemon-reload
systemctl restart kubelet
kubectl uncordon controlplane
