kubectl create secret generic wiki-tls --from-file=wiki.crt --from-file=wiki.key
