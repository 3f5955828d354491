# Use your own name in place of hello.
kubectl create deployment hello --image=nginx:1.27 --replicas=2
