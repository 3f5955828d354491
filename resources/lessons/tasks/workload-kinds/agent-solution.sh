sed -i 's/kind: Deployment/kind: DaemonSet/; /replicas:/d' agent.yaml
kubectl apply -f agent.yaml
