# Helps one pod with one name.
address=$(kubectl -n shop get service storefront -o 'jsonpath={.spec.clusterIP}')
kubectl -n shop exec client -- sh -c "echo $address storefront >> /etc/hosts"
