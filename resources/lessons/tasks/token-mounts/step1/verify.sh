. /opt/orrery/token-mounts.sh
check 'New pods get no token' new_pods_have_none
guard 'inventory has its token' inventory_has_one
