echo "ada:$(openssl passwd -apr1 practice)" > auth
kubectl create secret generic admins --from-file=auth
