kubectl -n billing patch serviceaccount default -p '{"imagePullSecrets": [{"name": "registry-login"}]}'
