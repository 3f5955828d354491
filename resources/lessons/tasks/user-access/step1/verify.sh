. /opt/orrery/lesson.sh
uses_key() {
  kubectl config view --context auditor --minify --flatten -o 'jsonpath={.users[0].user.client-key-data}' |
    base64 -d | cmp - /root/auditor.key
}
identity() {
  kubectl --context auditor auth whoami -o 'jsonpath={.status.userInfo.username} {.status.userInfo.groups[*]}'
}
check 'Context auditor uses auditor.key' saying 'There is no context auditor, or its user has another key' uses_key
check 'The API server authenticates it as auditor, with no extra group' \
  saying '\(if . == "" then "A request with the context auditor fails" else "Its user and groups are: \(.)" end)' \
  prints '^auditor system:authenticated$' identity
check 'Your current context is still an administrator' saying 'The user of the current context may not do everything' \
  kubectl auth can-i '*' '*'
