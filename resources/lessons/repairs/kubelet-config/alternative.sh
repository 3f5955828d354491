# Supplies the file that the configuration names. systemd restarts the kubelet by itself.
ssh node01 cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/cluster-ca.crt
