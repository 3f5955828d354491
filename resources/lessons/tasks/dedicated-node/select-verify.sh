. /opt/orrery/node.sh
check 'reports requires the label' requires_label
guard 'Only node02 has the label' labelled
guard 'node02 has the taint' tainted
