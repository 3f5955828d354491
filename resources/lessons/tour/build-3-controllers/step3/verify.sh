. /opt/orrery/assemble.sh
check 'web has three pods' saying 'It has \(.status.replicas // 0)' equals 3 deployment/web .status.replicas
