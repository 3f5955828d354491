set -e
cd /root
openssl ecparam -name prime256v1 -genkey -noout -out shop.key
echo subjectAltName=DNS:shop.example > extensions
openssl req -new -key shop.key -subj /CN=shop.example |
  openssl x509 -req -CA ca.crt -CAkey ca.key -days 30 -extfile extensions -out shop.crt
kubectl -n shop create secret tls shop-tls --cert=shop.crt --key=shop.key
