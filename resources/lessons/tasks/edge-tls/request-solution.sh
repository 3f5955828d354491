openssl req -new -newkey rsa:2048 -nodes -subj /CN=shop.example -addext subjectAltName=DNS:shop.example \
  -keyout shop.key -out shop.csr
