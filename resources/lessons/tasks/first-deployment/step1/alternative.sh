kubectl create deployment web --image=nginx:1.27 --replicas=2
kubectl create deployment api --image=httpd:2.4 --dry-run=client -o yaml | sed 's/replicas: 1/replicas: 3/' | kubectl apply -f -
