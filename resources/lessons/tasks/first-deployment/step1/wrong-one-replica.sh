kubectl create deployment web --image=nginx:1.27 --replicas=2
kubectl create deployment api --image=httpd:2.4
