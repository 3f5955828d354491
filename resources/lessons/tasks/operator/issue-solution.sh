kubectl -n shop create secret tls company-ca --cert=/root/ca.crt --key=/root/ca.key
