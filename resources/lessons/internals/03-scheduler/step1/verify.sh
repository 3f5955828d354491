. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The scheduler has placed web' bound web node02
predicted node02 'Compare the scores of the two workers' \
  'Both fit, and the node with less requested scores higher. Usage does not count'
