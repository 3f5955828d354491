./member.sh stop controlplane-3; sleep 3; etcdctl put /colour green
