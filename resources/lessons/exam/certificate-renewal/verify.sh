. /opt/orrery/lesson.sh
pki=/etc/kubernetes/pki certificate=/etc/kubernetes/pki/{{param.cert.name}}.crt
answer() { cat /root/expiring.txt | xargs; }
valid_for() { openssl x509 -in $certificate -noout -checkend $(($1 * 86400)); }
renewed() {
  valid_for 360 && ! valid_for 370 ||
    found "The certificate expires on $(openssl x509 -in $certificate -noout -enddate | cut -d= -f2)" || return
  openssl verify -CAfile $pki/{{param.cert.ca}}.crt $certificate
}
restarted() {
  local started
  renewed && kubectl get --raw /readyz --request-timeout=3s &&
    started=$(crictl inspect "$(crictl ps -q --name kube-apiserver)" | jq -er .status.startedAt) &&
    saying 'Its container is older than the certificate' test "$(date -d "$started" +%s)" -ge "$(stat -c %Y $certificate)"
}
as_user() { kubectl --kubeconfig /root/{{param.user.name}}.conf --request-timeout=3s "$@"; }
lasts() {
  as_user config view --minify --flatten -o 'jsonpath={.users[0].user.client-certificate-data}' | base64 -d |
    openssl x509 -noout -checkend $(($1 * 3600))
}
issued() {
  as_user auth whoami -o json | jq -e '.status.userInfo | .username == "{{param.user.name}}"
    and .groups - ["system:authenticated"] == ["{{param.user.group}}"]' &&
    lasts $(({{param.user.days}} * 24 - 12)) && not lasts $(({{param.user.days}} * 24 + 1))
}
{{#hard}}
token=$(grep -Eo '\b[a-z0-9]{6}\.[a-z0-9]{16}\b' /root/join.sh 2>/dev/null | head -1)
has_token() {
  satisfies "secret/bootstrap-token-${token%.*}" '(.data | map_values(@base64d)) as $data
    | $data."token-secret" == "'"${token#*.}"'" and $data."usage-bootstrap-authentication" == "true"
    and (($data.expiration | fromdate) - (.metadata.creationTimestamp | fromdate) - {{param.hours}} * 3600
      | . > -600 and . < 600)' -n kube-system
}
can_join() {
  [ -n "$token" ] && grep -q 'kubeadm join' /root/join.sh && grep -Eq '(192\.168\.64\.10|controlplane):6443' /root/join.sh &&
    grep -Fq "$(cat /opt/orrery/ca-hash)" /root/join.sh && not grep -Eq -e '--control-plane|unsafe-skip' /root/join.sh
}
{{/hard}}
check 'expiring.txt names the certificate, and no other' prints '^{{param.cert.name}}(\.crt)?$' answer
check 'It is valid for a year, from the same CA' renewed
check 'The API server was restarted after the renewal' restarted
check 'The kubeconfig identifies {{param.user.name}}, for {{param.user.days}} days' issued
{{#hard}}
check 'The token in join.sh is valid for {{param.hours}} hours' has_token
check 'join.sh joins a worker, and verifies the CA' can_join
{{/hard}}
guard 'The other certificates are unchanged' saying 'Another certificate was replaced' sha256sum -c /opt/orrery/others.sha256
