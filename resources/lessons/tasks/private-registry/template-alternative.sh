kubectl -n billing get deployment invoices -o json | jq 'del(.metadata.resourceVersion)' |
  jq '.spec.template.spec.imagePullSecrets = [{name: "registry-login"}]' | kubectl replace -f -
