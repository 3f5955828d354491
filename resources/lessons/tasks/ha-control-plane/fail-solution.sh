ssh controlplane-3 poweroff
# Gives etcd time to elect a leader, and the load balancer to drop the dead API server.
sleep 15
# Two of three members are a quorum, so writes succeed.
kubectl create deployment web --image=nginx --replicas=2
