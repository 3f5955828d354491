. /opt/orrery/lesson.sh
check 'No nginx pod is left' \
  saying 'These pods exist: \([.items[].metadata.name] | words)' \
  equals '' pods '.items[*].metadata.name' -l app=nginx
