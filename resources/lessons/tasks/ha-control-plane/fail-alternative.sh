ssh controlplane-3 shutdown -h now
kubectl wait node/controlplane-3 --for=condition=Ready=Unknown --timeout=2m
kubectl create deployment web --image=nginx:1.27
kubectl scale deployment web --replicas=2
