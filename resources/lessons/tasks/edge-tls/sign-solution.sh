# Without -copy_extensions, the certificate loses the request's alternative names.
openssl x509 -req -in shop.csr -CA ca/ca.crt -CAkey ca/ca.key -copy_extensions copy -days 90 -out shop.crt
