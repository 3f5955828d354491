kubectl -n gateway-system create secret tls wiki-tls --cert=wiki.crt --key=wiki.key
