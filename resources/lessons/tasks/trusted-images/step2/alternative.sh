sed -i 's/^      object.spec.containers.*/& + (has(object.spec.initContainers) ? object.spec.initContainers.map(c, c.image) : [])/' policy.yaml
kubectl apply -f policy.yaml
