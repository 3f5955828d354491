kubectl create deploy my-site-2 --image docker.io/library/nginx:1.27
kubectl scale deploy my-site-2 --replicas 2
