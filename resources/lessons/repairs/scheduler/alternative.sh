# Leader election is on by default, so the flag can go.
sed -i '/--leader-election=/d' /etc/kubernetes/manifests/kube-scheduler.yaml
