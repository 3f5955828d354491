kubectl -n ci delete secrets --all
