kubectl create deployment web --image=nginx:1.27 --replicas=2
kubectl run api --image=httpd:2.4
