for name in one two; do kubectl run $name --image=nginx --labels=app=cache; done
orrery-debug release replicaset-controller
