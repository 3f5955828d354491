kubectl run one --image=nginx --labels=app=cache,tier=memory
orrery-debug release replicaset-controller
