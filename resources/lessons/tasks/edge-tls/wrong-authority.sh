kubectl create secret tls shop-tls --cert=ca/ca.crt --key=ca/ca.key --dry-run=client -o yaml | kubectl replace -f -
