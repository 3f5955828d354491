for name in one two; do kubectl run $name --image=nginx --labels=app=cache,tier=memory; done
sleep 1
orrery-debug release replicaset-controller
