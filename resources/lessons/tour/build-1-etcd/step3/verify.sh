. /opt/orrery/assemble.sh
check 'etcd has accepted banana' saying 'The key /web/replicas does not hold banana' prints '^banana$' etcdctl get /web/replicas
