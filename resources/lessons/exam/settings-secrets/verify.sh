. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
inside() { kubectl exec deployment/ledger $ns -- "$@"; }
# container FILTER. In the filter, mounted(PATH) gives the volumes at or above PATH.
container() {
  satisfies deployment/ledger '.spec.template.spec | .volumes as $volumes | .containers[0] |
    def mounted($path): .volumeMounts[]? | select(.mountPath as $at | $path | startswith($at)) | .name as $name |
      $volumes[] | select(.name == $name); '"$1" $ns
}
has_settings() {
  container 'any(.envFrom[]?.configMapRef, .env[]?.valueFrom.configMapKeyRef; .name == "ledger-env")' &&
    [ "$(inside printenv {{param.prefix}}{CURRENCY,ROUNDING,BATCH_SIZE} | xargs)" = 'EUR half-even 250' ]
}
has_password() {
  container 'any(.env[]; .name == "DB_PASS" and .valueFrom.secretKeyRef.name == "ledger-db" and
    .valueFrom.secretKeyRef.key == "password") and (tostring | contains("example$only") | not)' &&
    [ "$(inside printenv DB_PASS)" = 'example$only 9' ]
}
has_file() {
  container 'any(mounted("/etc/{{param.file}}"); tostring | contains("\"ledger-files\""))' &&
    inside test -f /etc/passwd &&
    equals "$(inside cat /etc/{{param.file}})" configmap/ledger-files ".data.$(sed 's/\./\\./' <<< {{param.file}})" $ns
}
has_token() {
  container 'any(mounted("/run/ledger/api-token"); tostring | contains("\"ledger-api\""))' &&
    [ "$(inside ls /run/ledger)" = api-token ] &&
    prints '^{{param.mode.stat}}$' inside stat -L -c %a /run/ledger/api-token &&
    not prints ledger-01 inside cat /run/ledger/api-token
}
check 'ledger-env holds the three settings and is immutable' satisfies configmap/ledger-env \
  '.immutable and .data == {CURRENCY: "EUR", ROUNDING: "half-even", BATCH_SIZE: "250"}' $ns
check 'The container has them as variables that start with {{param.prefix}}' has_settings
check 'DB_PASS has the same value, from the Secret ledger-db' has_password
check '/etc/{{param.file}} comes from the ConfigMap, and hides nothing' has_file
{{#hard}}
check 'ledger-api has the new token and its other key' satisfies secret/ledger-api \
  '.data | map_values(@base64d) == {token: "{{param.token}}", account: "ledger-01"}' $ns
check 'Only the token is mounted, with the mode {{param.mode.octal}}' has_token
{{/hard}}
guard 'The container still has DB_HOST' container 'any(.env[]; .name == "DB_HOST")'
