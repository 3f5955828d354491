kubectl -n shop delete rolebindings --all
