sed -i s/LoadBalancer/NodePort/ policy.yaml
kubectl apply -f policy.yaml
