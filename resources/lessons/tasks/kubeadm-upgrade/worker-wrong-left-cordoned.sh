set -e
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
ssh node01 'apt-get install -y --allow-change-held-packages kubelet=1.37.0-1.1 && systemctl restart kubelet'
