kubectl logs web
ssh node01 crictl ps -q --name web
ssh node01 systemctl start kubelet
