. /opt/orrery/chart.sh
check "The objects have the release's name" named
check 'Each release selects only its own pods' separate
