# Binds a user too.
kubectl -n shop delete rolebinding pod-reader
kubectl -n shop create rolebinding pod-reader --role=pod-reader --serviceaccount=shop:storefront --user=colleague
