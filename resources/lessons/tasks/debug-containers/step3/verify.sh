. /opt/orrery/lesson.sh
check 'The status of export gives the reason' conforms pod/export '
  must(any(.status.containerStatuses[]?; .state.terminated.message // "" | contains("bucket is full")); "has no such termination message"),
  must(.spec.containers[0].command[2] == "echo the bucket is full; exit 1"; "has another command")'
