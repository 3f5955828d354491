openssl req -new -newkey rsa:2048 -nodes -subj /CN=shop.example -addext subjectAltName=DNS:shop.example \
  -keyout shop.key -out shop.csr
openssl x509 -req -in shop.csr -CA ca/ca.crt -CAkey ca/ca.key -days 90 -out shop.crt
kubectl create secret tls shop-tls --cert=shop.crt --key=shop.key --dry-run=client -o yaml | kubectl replace -f -
kubectl annotate ingress shop nginx.ingress.kubernetes.io/ssl-redirect-
