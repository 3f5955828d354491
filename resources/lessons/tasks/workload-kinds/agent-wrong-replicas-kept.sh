sed -i 's/kind: Deployment/kind: DaemonSet/' agent.yaml
kubectl apply -f agent.yaml || true
