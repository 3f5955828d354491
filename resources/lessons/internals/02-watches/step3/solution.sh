kubectl scale deployment web --replicas=4
orrery-debug step deployment-controller
orrery-debug release --all
