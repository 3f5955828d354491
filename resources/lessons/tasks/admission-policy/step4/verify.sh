. /opt/orrery/admission-policy.sh
no_new() { no_load_balancer && no_node_port && no_address && by_label; }
check 'An existing Service cannot be opened' from_file policy.yaml no_change
guard 'New Services are still checked' saying 'A new Service can be opened. The policy needs CREATE and all its expressions' no_new
not_too_strict
