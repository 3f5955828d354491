. /opt/orrery/lesson.sh
ns='-n {{param.ns}}'
# inside DEPLOYMENT CONTAINER COMMAND...
inside() { kubectl exec $ns "$(pods_of "$1" $ns | head -1)" -c "$2" -- "${@:3}"; }
has_pair() {
  satisfies secret/portal-tls '.type == "kubernetes.io/tls" and
    ((.data["tls.crt"] | @base64d) + (.data["tls.key"] | @base64d) | gsub("\n"; "")) ==
      "'"$(tr -d '\n' < /opt/orrery/pair)"'"' $ns
}
is_rotated() {
  grep -Fx example-{{param.ns}}-1 answers/old.txt &&
    satisfies secret/queue '.data | map_values(@base64d) == {user: "billing", password: "example-rotated"}' $ns
}
are_replaced() {
  prints '^example-rotated$' inside {{param.reader.env}} main printenv QUEUE_password &&
    inside refunds main grep -x example-rotated /etc/queue-password &&
    unchanged pods '.items[*].metadata.uid' $ns -l app={{param.reader.file}}
}
check 'portal-tls is a TLS Secret with the certificate and its key' has_pair
check 'proxy-login has the right type, user and password' satisfies secret/proxy-login \
  '.type == "kubernetes.io/basic-auth" and
  (.data | map_values(@base64d)) == {username: "proxy", password: "{{param.password}}"}' $ns
check 'The old password is saved, and queue has the new one' is_rotated
check 'Only the pods that needed it were replaced' are_replaced
{{#hard}}
check 'Only the unused Secrets were deleted' satisfies secrets \
  '[.items[].metadata.name | select(IN("queue", "fax-login", "sftp-login", "sms-login"))] == ["queue", "sftp-login"]' $ns
{{/hard}}
