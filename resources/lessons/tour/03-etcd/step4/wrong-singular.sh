# A key has the kind in the plural.
etcdctl get /registry/deployment/default/web > web.txt
