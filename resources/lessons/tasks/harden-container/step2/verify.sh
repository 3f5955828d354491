. /opt/orrery/harden-container.sh
check 'It has no capabilities' from_file status.yaml no_capabilities
check 'It cannot gain privileges' no_escalation
same_application
