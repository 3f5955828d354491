. /opt/orrery/probes.sh
check 'A readiness probe requests /ready every 5 seconds' from_file web.yaml probes readinessProbe /ready
check 'web is updated and ready' rolled_out deployment/web 1
