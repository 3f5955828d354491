openssl ecparam -name prime256v1 -genkey -noout -out edge.key
openssl req -new -key edge.key -subj /CN=edge -out edge.csr
echo 'subjectAltName=DNS:shop.example,DNS:www.shop.example' > edge.ext
openssl x509 -req -in edge.csr -CA ca/ca.crt -CAkey ca/ca.key -CAcreateserial -extfile edge.ext -days 30 -out edge.crt
kubectl create secret tls edge --cert=edge.crt --key=edge.key
kubectl delete ingress shop
kubectl create ingress edge --class=nginx --rule='shop.example/*=shop:5678,tls=edge'
