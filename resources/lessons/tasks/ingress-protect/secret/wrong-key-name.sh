# Without the key auth, the controller answers 503.
echo "ada:$(openssl passwd -apr1 practice)" > auth
kubectl create secret generic admins --from-file=users=auth
