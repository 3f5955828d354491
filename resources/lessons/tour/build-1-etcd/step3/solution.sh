etcdctl put /web/replicas 3
etcdctl put /web/replicas banana
