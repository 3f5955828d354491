for name in one two; do kubectl run $name --image=nginx --labels=app=cache,tier=memory; done
# The controller counts the pods in its cache, which gets them a moment later.
sleep 1
orrery-debug release replicaset-controller
