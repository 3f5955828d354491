. /opt/orrery/lesson.sh
guard 'The Deployment of the first step wants 3 replicas' equals 3 deployment/nginx-deployment .spec.replicas
check 'No nginx pod is left' \
  saying 'These pods exist: \([.items[].metadata.name] | words)' \
  equals '' pods '.items[*].metadata.name' -l app=nginx
