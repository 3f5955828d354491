# The flag is --leader-elect. The kubelet restarts the static pod when its manifest changes.
sed -i 's|--leader-election=|--leader-elect=|' /etc/kubernetes/manifests/kube-scheduler.yaml
