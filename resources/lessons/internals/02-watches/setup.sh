set -e
kubectl create deployment web --image=nginx
