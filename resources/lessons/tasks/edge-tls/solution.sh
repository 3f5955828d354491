kubectl create secret tls shop-tls --cert=shop.crt --key=shop.key --dry-run=client -o yaml | kubectl replace -f -
