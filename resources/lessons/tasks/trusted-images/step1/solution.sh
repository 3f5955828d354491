sed -i "s|TEST|i.startsWith('registry.example/')|" policy.yaml
kubectl apply -f policy.yaml
