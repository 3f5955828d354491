kubectl -n ci create secret generic ci-session
kubectl -n ci create token deployer --duration=8h > /root/ci.token
