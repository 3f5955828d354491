. /opt/orrery/lesson.sh
check 'Pod hello is gone' saying 'Pod hello still exists. To delete it, name both the kind and the pod: pod hello' \
  equals '' pod/hello .metadata.name --ignore-not-found
