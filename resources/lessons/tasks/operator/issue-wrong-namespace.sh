kubectl create secret tls company-ca --cert=ca.crt --key=ca.key
