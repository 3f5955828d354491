sed -i 's/^      object.spec.containers.*/& + object.spec.?initcontainers.orValue([]).map(c, c.image)/' policy.yaml
kubectl apply -f policy.yaml
