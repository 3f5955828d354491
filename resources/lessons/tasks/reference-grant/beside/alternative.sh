kubectl create -f grant.yaml
