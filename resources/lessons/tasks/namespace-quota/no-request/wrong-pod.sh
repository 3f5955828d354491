kubectl -n sandbox run extra --image=nginx || true
