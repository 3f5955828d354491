# Lasts until the next reboot.
ssh node01 systemctl start containerd
kubectl uncordon node01
