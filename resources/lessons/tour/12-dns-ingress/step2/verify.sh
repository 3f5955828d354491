. /opt/orrery/lesson.sh
check 'Pod client reaches web by name' kubectl exec client -- wget -qO- -T 1 web
check 'You named the full name' answered 'web\.default\.svc\.cluster\.local\.?' \
  'Run the first command again, and read the row that gets an address'
