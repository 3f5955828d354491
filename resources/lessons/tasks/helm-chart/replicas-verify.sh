. /opt/orrery/chart.sh
check 'The value replicas sets the number of pods' has_replicas
check 'Its default is 1' has_default_replicas
