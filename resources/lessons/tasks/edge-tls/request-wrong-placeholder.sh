openssl req -new -newkey rsa:2048 -nodes -subj /CN=HOST -addext subjectAltName=DNS:HOST \
  -keyout shop.key -out shop.csr
