. /opt/orrery/harden-container.sh
confined() { off_the_node && no_capabilities && no_escalation && read_only; }
check 'It does not run as root' from_file status.yaml not_root
check 'The earlier limits still hold' confined
check 'The page is up' page_is_up
same_application
