kubectl -n cert-manager create secret tls root --cert=/root/ca.crt --key=/root/ca.key
