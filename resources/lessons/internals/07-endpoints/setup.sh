set -e
kubectl create service clusterip web --tcp=80 --clusterip=10.96.0.80
