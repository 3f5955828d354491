. /opt/orrery/release.sh
serving() { running nginx:1.29 3 && node_port; }
check 'Release web has the chart nginx 1.1.0' deployed 1.1.0 'Run `helm upgrade` with `--version 1.1.0`'
check 'Its values ask for 3 replicas and a NodePort' has_values 3 'An upgrade forgets earlier values. Upgrade again with `--set replicaCount=3,service.type=NodePort`'
check '3 replicas of the new image are ready' serving
guard 'The release was not reinstalled' saying 'Deployment `web-nginx` was deleted, which an upgrade avoids. Restart the lesson, and use `helm upgrade`' \
  unchanged deployments '.items[*].metadata.uid' "${own[@]}"
