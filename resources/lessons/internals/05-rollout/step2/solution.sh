for move in 1 2 3 4 5 6; do orrery-debug step deployment-controller; sleep 5; done
kubectl describe deployment web | grep Scaled
