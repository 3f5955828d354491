. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
stepped() {
  prints default/web new_steps || found 'Choose Hold, run the command, and then choose Step'
}
check 'You stepped the controller' stepped
check 'The ReplicaSet has followed' replica_set_wants 3
