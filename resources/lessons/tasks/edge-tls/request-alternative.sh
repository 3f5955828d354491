openssl ecparam -name prime256v1 -genkey -noout -out edge.key
openssl req -new -key edge.key -subj /CN=edge -out edge.csr
