. /opt/orrery/lesson.sh
check 'No kube-proxy pod is left' \
  saying 'These pods exist: \([.items[].metadata.name] | words)' \
  equals '' pods '.items[*].metadata.name' -n kube-system -l k8s-app=kube-proxy
