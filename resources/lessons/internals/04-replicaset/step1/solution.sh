orrery-debug step replicaset-controller
