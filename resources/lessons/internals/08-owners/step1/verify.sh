. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'All three objects are gone' nothing_left
predicted 2 'Count what kubectl listed before your steps' \
  'Your request deleted one object. The collector then deletes those whose owners are gone'
