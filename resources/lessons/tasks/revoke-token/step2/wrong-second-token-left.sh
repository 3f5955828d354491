kubectl -n ci delete secret deployer-token
kubectl -n ci create secret generic ci-session
kubectl -n ci create token deployer --bound-object-kind=Secret --bound-object-name=ci-session > /root/ci.token
