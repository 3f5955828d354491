for name in one two three; do kubectl run $name --image=nginx --labels=app=cache,tier=memory; done
orrery-debug release replicaset-controller
