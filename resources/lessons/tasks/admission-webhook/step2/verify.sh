. /opt/orrery/lesson.sh
try() { kubectl run "check-$RANDOM" --image=nginx -l "$1" --dry-run=server --request-timeout=5s 2>&1; }
check 'An ordinary pod is admitted' succeeds 'Creating a pod' try app=trial
check 'The webhook denies a pod with the label' yields_match 'Creating that pod' 'denied the request' \
  'the webhook to deny it' try webhook-e2e-test=webhook-disallow
guard 'A failed call still refuses the request' equals Fail validatingwebhookconfiguration/screen '.webhooks[0].failurePolicy'
