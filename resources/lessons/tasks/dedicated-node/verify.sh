. /opt/orrery/node.sh
check 'node02 has the taint team=data:NoSchedule' tainted
