# enable starts the runtime at each boot, and --now also starts it at once.
ssh node01 systemctl enable --now containerd
# A Ready node gets no new pods while it is cordoned.
kubectl uncordon node01
