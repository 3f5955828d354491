kubectl -n apps create -f peek.yaml
