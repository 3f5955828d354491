sed -i "s|TEST|i.split('/')[0] == 'registry.example'|" policy.yaml
kubectl apply -f policy.yaml
