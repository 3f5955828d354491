. /opt/orrery/assemble.sh
check 'The Service answers on node01' saying 'A connection to 10.96.0.80 fails there' ssh node01 curl -fs -m 1 10.96.0.80
