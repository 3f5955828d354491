. /opt/orrery/lesson.sh
joined() { grep '^run node01 kubeadm join' /opt/orrery/history | tail -1 | grep -Ev 'ignore-preflight|skip-phases'; }
check 'node01 forwards IP packets' prints '^1$' ssh node01 cat /proc/sys/net/ipv4/ip_forward
check 'It joined with all preflight checks' joined
check 'node01 is Ready' ready node/node01
