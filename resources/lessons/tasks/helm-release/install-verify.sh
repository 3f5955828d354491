. /opt/orrery/release.sh
check 'Release web has the chart nginx 1.0.0' deployed 1.0.0 'Run `helm uninstall web -n site`, and install again with `--version 1.0.0`'
check 'Its values ask for 2 replicas and a NodePort' has_values 2 'Run `helm uninstall web -n site`, and install again with both values'
serving() { running nginx:1.27 2 && node_port; }
check '2 replicas are ready, behind a NodePort' serving
