. /opt/orrery/admission-policy.sh
check 'externalIPs are rejected' from_file policy.yaml no_address
guard 'NodePort Services are rejected' no_node_port
guard 'LoadBalancer Services are rejected' no_load_balancer
not_too_strict
