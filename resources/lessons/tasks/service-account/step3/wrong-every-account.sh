kubectl create rolebinding inventory --role=service-lister --group=system:serviceaccounts:default
