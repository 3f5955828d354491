echo 'subjectAltName=DNS:shop.example,DNS:www.shop.example' > edge.ext
openssl x509 -req -in edge.csr -CA ca/ca.crt -CAkey ca/ca.key -CAcreateserial -extfile edge.ext -days 30 -out edge.crt
