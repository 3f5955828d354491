# The requests that were lost while the cluster booted do not count. Each customer looks the name up within 30 seconds.
sleep 35
date -u +%Y-%m-%dT%H:%M:%SZ > /opt/orrery/continued-at
