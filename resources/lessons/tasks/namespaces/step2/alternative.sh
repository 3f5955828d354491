kubectl create ns shop
kubectl config set-context --current --namespace=shop
kubectl create deployment web --image=nginx:1.27
kubectl scale deployment web --replicas=2
