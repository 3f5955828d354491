kubectl run third --image=nginx -l app=train
