kubectl run picky --image=nginx
