kubectl -n shop delete rolebinding/debugging role/debugging
