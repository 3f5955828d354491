ssh $(./leader.sh kube-controller-manager) 'pkill -STOP kube-controller; sleep 25; pkill -CONT kube-controller'
