. /opt/orrery/admission-policy.sh
check 'NodePort Services are rejected' from_file policy.yaml no_node_port
guard 'LoadBalancer Services are rejected' no_load_balancer
not_too_strict
