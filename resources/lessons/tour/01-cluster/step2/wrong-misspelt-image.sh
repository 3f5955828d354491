kubectl run hello --image=ngnix
