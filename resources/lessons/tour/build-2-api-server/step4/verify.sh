. /opt/orrery/assemble.sh
check 'Deployment web is stored' saying 'etcd has no key for it' \
  prints web etcdctl get /registry/deployments/default/web --keys-only
