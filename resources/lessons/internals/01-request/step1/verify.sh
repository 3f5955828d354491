. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The request was sent' saved jane.txt 'User "jane"'
