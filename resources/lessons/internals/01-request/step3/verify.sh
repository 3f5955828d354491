. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The dry run was sent' saved dry-run.txt 'exceeded quota'
predicted refused 'Read the response in the terminal' \
  'A server-side dry run passes every stage except storage'
