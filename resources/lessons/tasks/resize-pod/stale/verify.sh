. /opt/orrery/lesson.sh
resized() {
  conforms pod/heap '.status.containerStatuses[0].resources | amount("a memory limit of"; .limits.memory; "128Mi"; "128Mi")' &&
    saying 'Pod `heap` was replaced, and not resized. Create it again with 64Mi, and click the command' happened ' pods/resize default/heap'
}
check 'heap was resized to a limit of 128Mi' resized
