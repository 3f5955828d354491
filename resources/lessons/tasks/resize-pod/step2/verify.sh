. /opt/orrery/lesson.sh
check 'Only a resize of memory restarts main' conforms pod/heap \
  'want("a restart on a resize of"; [.spec.containers[0].resizePolicy[]? | select(.restartPolicy == "RestartContainer").resourceName]; ["memory"])'
check 'heap was resized in place' saying 'No request has changed its resize subresource' happened ' pods/resize default/heap'
check 'HEAP_MB is 128' yields 'Reading HEAP_MB' 128 kubectl exec heap -- printenv HEAP_MB
