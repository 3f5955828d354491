. /opt/orrery/assemble.sh
check 'routes.txt holds the routes of node02' grep -q 10.244.2.0/24 /root/routes.txt
