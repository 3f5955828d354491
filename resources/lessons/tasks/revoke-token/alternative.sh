# A new account has a new UID, which revokes every token of the old one.
kubectl -n ci delete serviceaccount deployer
sleep 5
kubectl -n ci create serviceaccount deployer
uid=$(kubectl -n ci create secret generic ci-session -o jsonpath='{.metadata.uid}')
kubectl -n ci create token deployer --bound-object-kind Secret --bound-object-name ci-session --bound-object-uid "$uid" > /root/ci.token
