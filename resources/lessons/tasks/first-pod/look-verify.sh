. /opt/orrery/lesson.sh
visited() {
  ready pod/web || return
  kubectl exec web -- test -e /tmp/visited && return
  if [ -e /tmp/visited ]; then
    found '/tmp/visited is on the node, not in the container. Put kubectl exec web -- before your command.'
  elif kubectl exec web -- test -e /visited || kubectl exec web -- test -e /tmp/visit; then
    found 'The container has a file with another path. Write the whole path, /tmp/visited.'
  else
    found 'The container has no /tmp/visited yet. A command runs there if it follows kubectl exec web --, with a space after the dashes.'
  fi
}
check 'The container of web has the file /tmp/visited' visited
