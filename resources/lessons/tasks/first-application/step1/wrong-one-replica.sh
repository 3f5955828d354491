kubectl create deployment hello --image=nginx:1.27
