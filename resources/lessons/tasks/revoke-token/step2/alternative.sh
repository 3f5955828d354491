# A new account has a new UID, which revokes every token of the old one.
kubectl -n ci delete serviceaccount deployer
sleep 5
kubectl -n ci create serviceaccount deployer
