set -e
docker tag site:1.0 localhost:5000/site:1.0
docker save localhost:5000/site:1.0 | ssh node01 ctr -n k8s.io images import -
kubectl create deployment site --image=localhost:5000/site:1.0 --replicas=2
