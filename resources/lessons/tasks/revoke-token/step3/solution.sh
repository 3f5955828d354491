kubectl -n ci create secret generic ci-session
kubectl -n ci create token deployer --duration=8h --bound-object-kind=Secret --bound-object-name=ci-session > /root/ci.token
