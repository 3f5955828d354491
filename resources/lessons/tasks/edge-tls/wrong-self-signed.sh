openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90 -subj /CN=shop.example \
  -addext subjectAltName=DNS:shop.example -keyout shop.key -out shop.crt
kubectl create secret tls shop-tls --cert=shop.crt --key=shop.key --dry-run=client -o yaml | kubectl replace -f -
kubectl annotate ingress shop nginx.ingress.kubernetes.io/ssl-redirect-
