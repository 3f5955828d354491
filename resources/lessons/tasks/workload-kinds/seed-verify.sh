. /opt/orrery/lesson.sh
check 'seed is of a kind that runs to completion, and has completed' \
  saying 'The Job seed has not completed. Failed pods: \(.status.failed // 0)' \
  equals True job/seed '.status.conditions[?(@.type=="Complete")].status'
check 'It allows 2 retries' equals 2 job/seed .spec.backoffLimit
check 'It runs the redis-cli command' saying 'It runs: \(fromjson[0] | .command + .args // [] | join(" ") | words)' \
  prints 'redis-cli.*store-0.*schema' field job/seed .spec.template.spec.containers
check 'store-0 has the record' saying 'In store-0, the value of schema is \(words)' \
  prints '^1$' kubectl exec store-0 -- redis-cli get schema
