ssh node01 'crictl stop $(crictl ps -q --name web)'
ssh node01 crictl ps -a --name web; kubectl get pod web
for sync in 1 2; do orrery-debug step kubelet/node01 web; done
