. /opt/orrery/node.sh
check 'Only node02 has the label team=data' labelled
guard 'node02 has the taint' tainted
