# Revisions count the changes of all keys together.
etcdctl get /web/image --rev=1 > first.txt
