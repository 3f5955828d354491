openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=shop.example \
  -addext subjectAltName=DNS:shop.example -keyout shop.key -out shop.csr
openssl x509 -req -in shop.csr -CA ca/ca.crt -CAkey ca/ca.key -copy_extensions copy -days 90 -out shop.crt
kubectl create secret tls shop-tls --cert=shop.crt --key=shop.key --dry-run=client -o yaml | kubectl replace -f -
