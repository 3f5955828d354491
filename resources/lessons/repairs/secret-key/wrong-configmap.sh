# The password is out of the Deployment, and in plain view all the same.
kubectl -n shop create configmap database --from-literal=DB_PASSWORD=example-only
kubectl -n shop set env deployment/storefront --from=configmap/database
