. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The request was sent' saved jane.txt 'User "jane"'
predicted authorization 'Look at which gates the request reached' \
  'The first refusal ends a request, so the name was never validated'
