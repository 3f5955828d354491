kubectl patch clusterrolebinding wallboard -p '{"subjects": [{"kind": "Group", "name": "system:unauthenticated"}]}'
