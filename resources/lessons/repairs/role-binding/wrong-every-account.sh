kubectl -n shop create rolebinding everyone --role=pod-reader --group=system:serviceaccounts:shop
