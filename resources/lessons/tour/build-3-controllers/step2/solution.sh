systemctl cat kube-controller-manager
systemctl enable --now kube-controller-manager
