# Allows almost everything in the namespace.
kubectl -n shop create rolebinding editor --clusterrole=edit --serviceaccount=shop:storefront
