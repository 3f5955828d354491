. /opt/orrery/harden-container.sh
check "It is not privileged, and sees none of the node's processes" off_the_node
same_application
