kubectl create secret tls wiki-tls --cert=wiki.crt --key=wiki.key
