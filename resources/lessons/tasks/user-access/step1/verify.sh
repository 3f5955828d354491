. /opt/orrery/lesson.sh
uses_key() {
  kubectl config view --context auditor --minify --flatten -o 'jsonpath={.users[0].user.client-key-data}' |
    base64 -d | cmp - /root/auditor.key
}
identity() {
  kubectl --context auditor auth whoami -o 'jsonpath={.status.userInfo.username} {.status.userInfo.groups[*]}'
}
check 'Context auditor uses auditor.key' uses_key
check 'The API server authenticates it as auditor, with no extra group' prints '^auditor system:authenticated$' identity
check 'Your current context is still an administrator' kubectl auth can-i '*' '*'
