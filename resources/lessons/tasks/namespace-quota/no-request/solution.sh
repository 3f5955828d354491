kubectl -n sandbox create deployment extra --image=nginx
