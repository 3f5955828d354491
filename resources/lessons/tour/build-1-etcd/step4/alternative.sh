etcdctl get /web/image --rev=4 --print-value-only > first.txt
