. /opt/orrery/probes.sh
added() { probes livenessProbe /healthz; }
updated() { added && rolled_out deployment/web 1; }
check 'A liveness probe requests /healthz every 5 seconds' from_file web.yaml added
check 'web is updated and ready' updated
guard 'The readiness probe is kept' probes readinessProbe /ready
