uid=$(kubectl -n ci create secret generic ci-session -o jsonpath='{.metadata.uid}')
kubectl -n ci create token deployer --bound-object-kind Secret --bound-object-name ci-session --bound-object-uid "$uid" > /root/ci.token
