kubectl create secret tls certificate --cert=wiki.crt --key=wiki.key
