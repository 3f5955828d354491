kubectl delete deployment web
kubectl create deployment web --image=nginx:1.27 --replicas=3
