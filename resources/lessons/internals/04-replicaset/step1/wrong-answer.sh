echo 1 > ~/answer
orrery-debug step replicaset-controller
