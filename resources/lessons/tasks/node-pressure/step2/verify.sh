. /opt/orrery/settings.sh
check 'The system has 250m and 256Mi' reserved
