. /opt/orrery/lesson.sh
# The helpers would name the kind, which is the learner's to choose.
of_kind() { field job/seed .kind || found 'There is no seed of such a kind' || return; "$@"; }
check 'seed is of a kind that runs to completion, and has completed' of_kind \
  saying 'The Job seed has not completed. Failed pods: \(.status.failed // 0)' \
  equals True job/seed '.status.conditions[?(@.type=="Complete")].status'
check 'It allows 2 retries' of_kind equals 2 job/seed .spec.backoffLimit
check 'It runs the redis-cli command' of_kind \
  saying 'It runs: \(fromjson[0] | .command + .args // [] | join(" ") | words)' \
  prints 'redis-cli.*store-0.*schema' field job/seed .spec.template.spec.containers
check 'store-0 has the record' \
  saying 'store-0 has \(if . == "" then "no key schema" else "schema: \(.)" end)' \
  prints '^1$' kubectl exec store-0 -- redis-cli get schema
