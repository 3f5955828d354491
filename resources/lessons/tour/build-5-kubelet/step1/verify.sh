. /opt/orrery/assemble.sh
check 'node01 is Ready' ready node/node01
