first=$(etcdctl get /web/image -w json | jq '.kvs[0].create_revision')
etcdctl get /web/image --rev=$first > first.txt
