set -e
. /opt/orrery/lesson.sh
# job NAME SUSPEND SCRIPT
job() {
  kubectl create job "$1" --image=busybox --dry-run=client -o json -- sh -c "$3" |
    jq ".spec += {completionMode: \"Indexed\", completions: 3, suspend: $2} | .spec.template.spec.terminationGracePeriodSeconds = 1" |
    kubectl create -f -
}
job crawl false 'test $JOB_COMPLETION_INDEX = 0 || sleep 86400'
job report true 'echo page $JOB_COMPLETION_INDEX'
eventually equals '1 1' job/crawl '.status.succeeded} {.status.ready'
