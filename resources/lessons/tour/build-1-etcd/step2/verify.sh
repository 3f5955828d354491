. /opt/orrery/assemble.sh
check 'systemd runs etcd' runs controlplane etcd
check 'etcd answers' saying 'Nothing answers on port 2379' etcdctl endpoint health --command-timeout=1s
