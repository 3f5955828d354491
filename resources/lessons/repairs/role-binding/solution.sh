# The subject was an account of the same name in the namespace default.
kubectl -n shop delete rolebinding pod-reader
kubectl -n shop create rolebinding pod-reader --role=pod-reader --serviceaccount=shop:storefront
