sed -i 's/^      object.spec.containers.*/& + object.spec.initContainers.map(c, c.image)/' policy.yaml
kubectl apply -f policy.yaml
