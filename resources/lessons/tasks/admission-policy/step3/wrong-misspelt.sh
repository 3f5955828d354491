echo '  - expression: "!has(object.spec.externalIps)"' >> policy.yaml
kubectl apply -f policy.yaml
