. /opt/orrery/trusted-images.sh
check 'api runs from its digest' is_pinned
