# The first column is the namespace.
kubectl get pods -A | grep leftover
kubectl delete pod leftover -n search
