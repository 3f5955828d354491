. /opt/orrery/lesson.sh
release() { helm -n site history web -o json | jq -e "last | $1"; }
values() { helm -n site get values web -o json | jq -e "$1"; }
check 'The release web is deployed from nginx 1.0.0' release '.status == "deployed" and .chart == "nginx-1.0.0"'
check 'Its values ask for 2 replicas and a NodePort Service' values '.replicaCount == 2 and .service.type == "NodePort"'
check 'Its Deployment has 2 ready replicas' \
  rolled_out "$(kubectl -n site get deployments -o name -l app.kubernetes.io/instance=web)" 2 -n site
