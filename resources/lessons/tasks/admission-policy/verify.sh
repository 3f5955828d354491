. /opt/orrery/admission-policy.sh
check 'LoadBalancer Services are rejected' from_file binding.yaml no_load_balancer
check 'The namespaces are selected by their label' by_label
not_too_strict
