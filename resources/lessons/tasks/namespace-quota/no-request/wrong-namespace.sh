kubectl create deployment extra --image=nginx
