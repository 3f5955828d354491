kubectl drain node01 --ignore-daemonsets --delete-emptydir-data --force
ssh node01 'apt install -y --allow-change-held-packages kubelet=1.37.0-1.1 && service kubelet restart'
kubectl uncordon node01
