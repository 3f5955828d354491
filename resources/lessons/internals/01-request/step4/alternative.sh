echo '      resources: {requests: {cpu: 50m}}' >> second.yaml
kubectl apply -f second.yaml
