ssh $(./leader.sh) pkill -STOP kube-scheduler; kubectl run next --image=nginx; time kubectl wait --for=condition=PodScheduled pod/next
