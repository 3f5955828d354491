. /opt/orrery/assemble.sh
check 'nginx answers on port 30080 of node01' saying 'A connection to that port fails' prints nginx curl -fs -m 1 node01:30080
