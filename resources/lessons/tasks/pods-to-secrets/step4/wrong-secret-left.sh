kubectl -n apps delete deployment billing
