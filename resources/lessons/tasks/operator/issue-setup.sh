set -e
kubectl create namespace shop
cd /root
openssl ecparam -name prime256v1 -genkey -noout -out ca.key
openssl req -x509 -new -key ca.key -subj '/CN=Example CA' -days 365 -out ca.crt
