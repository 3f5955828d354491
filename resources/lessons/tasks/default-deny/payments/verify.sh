. /opt/orrery/shop.sh
check 'web reaches payments' reaches_payments
guard 'Nothing else gets out' no_other_egress
guard 'Nothing else gets in' no_other_ingress
