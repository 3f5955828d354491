. /opt/orrery/lesson.sh
check 'A new pod gets the Secret without naming it' \
  saying 'A new pod in billing gets these pull Secrets: \([scan("\"name\":\"([^\"]*)")[0]] | words)' \
  prints registry-login \
  kubectl -n billing run probe-of-the-check --image=busybox --dry-run=server -o 'jsonpath={.spec.imagePullSecrets}'
check 'The Job has completed' saying 'The Job export has not completed' \
  equals True job/export '.status.conditions[?(@.type=="Complete")].status' -n billing
guard 'The Job was not replaced' unchanged job/export .metadata.uid -n billing
