kubectl -n apps delete deployments,secrets --all
