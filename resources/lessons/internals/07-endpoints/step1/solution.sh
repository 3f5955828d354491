kubectl label pods blue green app=web
orrery-debug step endpointslice-controller
kubectl describe endpointslices -l app=web | grep -E 'Addresses|Ready'
