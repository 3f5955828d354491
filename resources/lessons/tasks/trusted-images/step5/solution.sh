sed -i "s/^---/  - expression: variables.images.all(i, i.contains('@sha256:'))\n&/" policy.yaml
kubectl apply -f policy.yaml
