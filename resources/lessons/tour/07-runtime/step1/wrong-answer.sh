kubectl get nodes -o wide
ssh node01 'crictl stop $(crictl ps -q --name web)'
kubectl get pod web
echo 192.168.64.11 > ~/answer
