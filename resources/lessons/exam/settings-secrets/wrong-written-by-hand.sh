# The right values, with nothing to tie them to the objects.
k='kubectl -n {{param.ns}}'
$k create configmap ledger-env --from-env-file=ledger/ledger.env
$k patch configmap ledger-env -p '{"immutable": true}'
$k create secret generic ledger-db --from-literal=password='example$only 9'
$k patch secret ledger-api -p '{"stringData": {"token": "{{param.token}}"}}'
$k set env deployment/ledger {{param.prefix}}{CURRENCY=EUR,ROUNDING=half-even,BATCH_SIZE=250}
$k rollout status deployment/ledger
sleep 3
$k exec deployment/ledger -- sh -c 'mkdir -p /run/ledger; echo {{param.token}} > /run/ledger/api-token
  chmod {{param.mode.octal}} /run/ledger/api-token'
