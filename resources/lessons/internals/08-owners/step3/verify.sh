. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'All three objects are gone' nothing_left
predicted deployment 'Read which object the last step wrote to' \
  'Each owner keeps its finalizer until its dependents are gone'
