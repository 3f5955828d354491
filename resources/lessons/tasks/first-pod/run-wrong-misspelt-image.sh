kubectl run web --image=ngnix:1.27
