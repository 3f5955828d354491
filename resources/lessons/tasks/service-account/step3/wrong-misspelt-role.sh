kubectl create rolebinding inventory --role=services-lister --serviceaccount=default:inventory
