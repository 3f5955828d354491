ssh $(./leader.sh kube-controller-manager) 'pkill -STOP kube-controller; sleep 30; pkill -CONT kube-controller'
