# This kubelet is running already.
ssh node01 systemctl start kubelet
