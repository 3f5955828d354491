. /opt/orrery/lesson.sh
check 'seed is of a kind that runs to completion, and has completed' \
  equals True job/seed '.status.conditions[?(@.type=="Complete")].status'
check 'It allows 2 retries' equals 2 job/seed .spec.backoffLimit
check 'It runs the redis-cli command' prints 'redis-cli.*store-0.*schema' field job/seed .spec.template.spec.containers
check 'store-0 has the record' prints '^1$' kubectl exec store-0 -- redis-cli get schema
