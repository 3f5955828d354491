etcdctl get /web/image > first.txt
