# Moves the pods first, writes them anew, and deletes the node before the reset.
k='kubectl -n {{param.ns}}'
kubectl cordon node01
kubectl uncordon node02
kubectl label node node02 disk=fast --overwrite
$k delete pod console
$k run console --image=nginx:1.27 --env=SITE=cellar-4
$k run meter --image=busybox --dry-run=client -o json --command -- sleep 864000 > meter.json
scp meter.json node02:/etc/kubernetes/manifests/
$k rollout restart deployment/ledger
$k rollout status deployment/ledger
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data
kubectl delete node node01
ssh node01 'kubeadm reset --force; systemctl disable --now kubelet; rm -r /etc/cni/net.d'
