kubectl create priorityclass critical --value=100000
