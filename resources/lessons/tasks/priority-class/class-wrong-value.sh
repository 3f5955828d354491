kubectl create priorityclass critical --value=10000
