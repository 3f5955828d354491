etcdctl get /registry/deployments/default/web > web.txt
