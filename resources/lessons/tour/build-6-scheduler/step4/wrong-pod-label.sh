kubectl apply -f picky.yaml
kubectl label pod picky disk=ssd
