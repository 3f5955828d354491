./bind.sh big node01
kubectl describe pod big
