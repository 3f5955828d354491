apt-get install -y apache2-utils
kubectl create secret generic admins --from-literal="ada=$(htpasswd -nbB ada practice | cut -d: -f2)"
