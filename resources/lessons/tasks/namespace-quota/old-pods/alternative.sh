kubectl -n sandbox delete pods -l app=web
