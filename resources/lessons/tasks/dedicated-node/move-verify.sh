. /opt/orrery/node.sh
check 'Both pods of web run on other nodes' web_has_left
guard 'node02 has the taint' tainted
guard 'web does not tolerate the taint' web_stays_away
