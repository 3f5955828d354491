. /opt/orrery/shop.sh
check 'A policy closes both directions, also for future pods' future_pods
check 'Nothing gets in' no_ingress
check 'Nothing gets out' no_egress
