old=$(./leader.sh); ssh $old 'pkill -STOP kube-scheduler; sleep 30; pkill -CONT kube-scheduler; sleep 15'
kubectl -n kube-system logs kube-scheduler-$old --previous | tail -n 3
