kubectl set resources --local -f second.yaml --requests=cpu=100m -o yaml | kubectl create -f -
