sed -i "s/!= 'LoadBalancer'/in ['ClusterIP', 'ExternalName']/" policy.yaml
kubectl apply -f policy.yaml
