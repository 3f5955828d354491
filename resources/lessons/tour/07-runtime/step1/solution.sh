kubectl get nodes -o wide
ssh node01 'crictl stop $(crictl ps -q --name web)'
kubectl get pod web
kubectl get pod web --no-headers -o custom-columns=:.status.podIP > ~/answer
