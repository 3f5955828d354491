kubectl -n ci delete secret deployer-token
