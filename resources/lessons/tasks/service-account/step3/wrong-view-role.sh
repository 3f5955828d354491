kubectl create rolebinding inventory --clusterrole=view --serviceaccount=default:inventory
