. /opt/orrery/lesson.sh
check '/tmp/hello exists in pod web' \
  saying 'The container of web has no /tmp/hello yet' \
  kubectl exec web -- test -f /tmp/hello
check 'You named the stage' answered '(the )?(pod )?sandbox( stage)?' \
  'Read the headings above the lanes, from left to right'
