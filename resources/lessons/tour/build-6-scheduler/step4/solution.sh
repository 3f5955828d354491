kubectl apply -f picky.yaml
kubectl label node node01 disk=ssd
