kubectl delete pod web --grace-period=2 --wait=false; sleep 5; kubectl get pod web
orrery-debug step kubelet/node01
