echo '    default: {memory: 128Mi}' >> defaults.yaml
kubectl apply -f defaults.yaml
