. /opt/orrery/branches.sh
check 'Requests are reaching web' has_traffic
