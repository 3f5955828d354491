openssl ecparam -name prime256v1 -genkey -noout -out /etc/cluster/ca.key
openssl req -x509 -key /etc/cluster/ca.key -subj /CN=my-ca -days 365 -out /etc/cluster/ca.crt
cat /usr/local/bin/new-cert
new-cert api /CN=api-server DNS:localhost
