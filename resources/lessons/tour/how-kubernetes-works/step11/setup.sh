# Makes room on the map for the fifth pod.
kubectl delete pod nginx --ignore-not-found
