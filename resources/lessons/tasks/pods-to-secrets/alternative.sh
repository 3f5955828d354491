kubectl apply --as=dana --namespace=apps -f /root/peek.yaml
