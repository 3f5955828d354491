systemctl cat kube-apiserver
systemctl enable --now kube-apiserver
