# Removes the old controller too.
kubectl delete ingresses --all
kubectl -n ingress-nginx delete deployment ingress-nginx-controller
