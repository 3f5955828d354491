kubectl patch serviceaccount default -p '{"imagePullSecrets": [{"name": "registry-login"}]}'
