set -e
. /opt/orrery/assemble.sh
[ -e /etc/cluster/controllers.conf ] || start_controllers
new_ca old-ca old-ca
sed -i s/ca.crt/old-ca.crt/ /etc/cluster/controllers.conf
systemctl restart kube-controller-manager
kubectl scale deployment web --replicas=4
