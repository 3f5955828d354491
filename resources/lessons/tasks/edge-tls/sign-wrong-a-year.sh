openssl x509 -req -in shop.csr -CA ca/ca.crt -CAkey ca/ca.key -copy_extensions copy -days 365 -out shop.crt
