kubectl run first --image=nginx
