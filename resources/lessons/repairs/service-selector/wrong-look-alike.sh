kubectl -n shop run stand-in --image=nginx --labels=app=store-front
