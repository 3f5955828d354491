kubectl -n billing patch serviceaccount default -p '{"secrets": [{"name": "registry-login"}]}'
