sed -i 's/POLICY/internal-services/; s/ACTION/Deny/; s/KEY: VALUE/exposure: internal/' binding.yaml
kubectl apply -f binding.yaml
