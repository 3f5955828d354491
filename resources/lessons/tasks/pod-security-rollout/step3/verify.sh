. /opt/orrery/pod-security-rollout.sh
check 'exporter runs within the standard' exporter_complies
