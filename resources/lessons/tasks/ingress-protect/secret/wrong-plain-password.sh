echo ada:practice > auth
kubectl create secret generic admins --from-file=auth
