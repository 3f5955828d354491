kubectl --as dana -n apps create -f peek.yaml
