ssh node01 systemctl status kubelet
kubectl exec web -- touch /tmp/hello
echo sandbox > ~/answer
