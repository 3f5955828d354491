. /opt/orrery/assemble.sh
check 'A pod of web is ready' saying 'None of its pods runs' satisfies deployment/web '.status.readyReplicas >= 1'
