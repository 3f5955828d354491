kubectl -n kube-system get configmap coredns -o yaml |
  sed 's/^\( *\)ready$/&\n\1hosts {\n\1   192.0.2.25 ledger.corp.example\n\1   fallthrough\n\1}/' | kubectl replace -f -
