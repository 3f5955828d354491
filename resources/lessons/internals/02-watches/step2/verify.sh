. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
stepped() {
  prints default/web orrery-debug steps deployment-controller || found 'Choose Hold, run the command, and then choose Step'
}
check 'You stepped the controller' stepped
check 'The ReplicaSet has followed' replica_set_wants 3
predicted 3 'Read the column Decided' \
  'The queue holds a name once, and a reconcile reads only the latest state'
