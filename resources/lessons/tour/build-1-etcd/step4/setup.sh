set -e
. /opt/orrery/assemble.sh
systemctl is-active etcd || start_etcd
etcdctl put /web/image nginx:1.27
etcdctl put /web/image overwritten
