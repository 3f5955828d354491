sed -i 's/^      object.spec.containers.*/&\n      + object.spec.?initContainers.orValue([])\n      .map(c, c.image)/' policy.yaml
kubectl apply -f policy.yaml
