kubectl -n shop create secret generic company-ca --from-file=ca.crt --from-file=ca.key
