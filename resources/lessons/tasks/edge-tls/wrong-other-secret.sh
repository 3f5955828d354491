kubectl create secret tls shop --cert=shop.crt --key=shop.key
