. /opt/orrery/access.sh
check 'The anonymous user has lost its rights' no_rights
