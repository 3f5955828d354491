kubectl run a --image=nginx
kubectl run b --image=nginx
kubectl label pods a b app=cache tier=memory
orrery-debug step replicaset-controller
orrery-debug release --all
