echo 3 > ~/answer
orrery-debug step replicaset-controller
