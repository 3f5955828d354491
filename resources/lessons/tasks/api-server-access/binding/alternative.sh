kubectl patch clusterrolebinding wallboard -p '{"subjects": [{"kind": "User", "name": "wallboard"}]}'
