set -e
. /opt/orrery/assemble.sh
build_until api
sed -i s/2379/2397/ /etc/systemd/system/kube-apiserver.service
systemctl daemon-reload
