. /opt/orrery/lesson.sh
check 'No CoreDNS pod is left' \
  saying 'These pods exist: \([.items[].metadata.name] | words)' \
  equals '' pods '.items[*].metadata.name' -n kube-system -l k8s-app=kube-dns
