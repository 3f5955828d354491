. /opt/orrery/lesson.sh
check 'The pod leftover is gone' \
  saying 'It still exists. Without -n, kubectl looks only in default; the first column of kubectl get pods -A says where it is' \
  equals '' pod/leftover .metadata.name -n search --ignore-not-found
kept() {
  kubectl get pod web -n "$1" ||
    found "The pod web in $1 is gone too. Go back to before that command, or restart the lesson."
}
guard 'The other pods of billing still exist' kept billing
guard 'The other pods of search still exist' kept search
