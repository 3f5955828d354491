. /opt/orrery/assemble.sh
check 'node02 is Ready' ready node/node02
check 'Pod client is ready' ready pod/client
