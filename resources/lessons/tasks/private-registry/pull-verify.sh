. /opt/orrery/lesson.sh
pod() { satisfies deployment/invoices ".spec.template.spec | $1" -n billing; }
has_login() {
  field secret/registry-login '.data.\.dockerconfigjson}{.data.\.dockercfg' -n billing | base64 -d |
    jq -e '.auths // . | to_entries
    | any(.[]; (.key | contains("localhost:5001"))
      and (.value | if .auth then .auth | @base64d else .username + ":" + .password end) == "orrery:orrery-password")'
}
check 'registry-login holds the credentials for localhost:5001' \
  saying 'Its .dockerconfigjson lacks localhost:5001, or has another user or password' has_login
check 'The pod template names it' \
  saying 'Its imagePullSecrets: \([.spec.template.spec.imagePullSecrets[]?.name] | words)' \
  pod 'any(.imagePullSecrets[]?; .name == "registry-login")'
check 'The Deployment has 2 ready replicas' rolled_out deployment/invoices 2 -n billing
guard 'It still uses the private image' saying 'It uses \(.spec.template.spec.containers[0].image)' \
  pod '.containers[0].image == "localhost:5001/billing/invoices:2.0"'
guard 'The registry still demands a password' saying 'A request without a password gets the status \(.)' \
  prints '^401$' curl -s -m 2 -o /dev/null -w '%{http_code}' localhost:5001/v2/
