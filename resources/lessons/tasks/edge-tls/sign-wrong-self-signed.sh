openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 90 -subj /CN=shop.example \
  -addext subjectAltName=DNS:shop.example -keyout shop.key -out shop.crt
