. /opt/orrery/assemble.sh
check 'Service web has endpoints' backs web web
