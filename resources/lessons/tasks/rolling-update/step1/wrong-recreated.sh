# The default strategy meets both limits, but all replicas were down.
kubectl delete deployment web
kubectl create deployment web --image=nginx:1.27 --replicas=3
