echo '  - expression: size(object.spec.externalIPs) == 0' >> policy.yaml
kubectl apply -f policy.yaml
