. /opt/orrery/harden-container.sh
check "It is not privileged, and sees none of the node's processes" from_file status.yaml off_the_node
same_application
