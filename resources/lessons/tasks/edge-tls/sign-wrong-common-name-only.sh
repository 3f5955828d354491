openssl x509 -req -in shop.csr -CA ca/ca.crt -CAkey ca/ca.key -days 90 -out shop.crt
