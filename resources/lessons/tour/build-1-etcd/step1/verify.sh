. /opt/orrery/assemble.sh
check 'etcd has created its data directory' saying 'There is no data in /var/lib/etcd yet' test -d /var/lib/etcd/member
