. /opt/orrery/lesson.sh
# The helpers would name the kind, which is the learner's to choose.
of_kind() { field job/seed .kind || found 'There is no seed of such a kind' || return; "$@"; }
redis=$(kubectl get statefulset store -o json --request-timeout=3s 2>/dev/null |
  jq -r 'first(.spec.template.spec.containers[] | select(.image | test("(^|/)redis:")).name)')
check 'seed is of a kind that runs to completion, and has completed' of_kind \
  saying 'The Job seed has not completed. Failed pods: \(.status.failed // 0)' \
  equals True job/seed '.status.conditions[?(@.type=="Complete")].status'
check 'It is retried, at most 2 times' of_kind prints '^[12]$' field job/seed .spec.backoffLimit
check 'It succeeds only once' of_kind saying 'It has \(.status.succeeded // 0) successful pods' \
  equals 1 job/seed .status.succeeded
check 'It runs the redis-cli command in redis:7, and fails if that does' of_kind \
  saying 'It runs: \(.spec.template.spec.containers[0] | [.image, (.command + .args // [] | join(" "))] | words)' \
  satisfies job/seed 'any(.spec.template.spec.containers[]; (.image | test("(^|/)redis:7($|@)"))
    and (.command + .args // [] | join(" ") | test("redis-cli.* schema") and (test("(\\|\\||;) *(true|:|exit 0)") | not)))'
check 'store-0 has the record' \
  saying 'store-0 has \(if . == "" then "no key schema" else "schema: \(.)" end)' \
  prints '^1$' kubectl exec store-0 ${redis:+-c "$redis"} -- redis-cli get schema
