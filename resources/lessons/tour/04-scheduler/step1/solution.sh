cat nginx-node-selector.yaml
kubectl apply -f nginx-node-selector.yaml
# The dashboard's figure: the node's 4000m, less the requests that describe lists.
kubectl describe node node01 | awk '$1 == "cpu" { print 4000 - $2 "m" }' > ~/answer
