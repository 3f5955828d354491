kubectl create rolebinding inventory --role=service-lister --serviceaccount=default:inventory
