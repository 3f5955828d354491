./bind.sh guest controlplane
kubectl get pod guest -o wide
