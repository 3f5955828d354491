echo '  - expression: size(object.spec.?externalIPs.orValue([])) == 0' >> policy.yaml
kubectl apply -f policy.yaml
