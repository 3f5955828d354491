cat nginx-node-selector.yaml
kubectl apply -f nginx-node-selector.yaml
# The dashboard's figure: the node's 4000m, less the requests that describe lists.
requested=$(kubectl describe node node01 | awk '$1 == "cpu" { print $2 + 0 }')
echo "$((4000 - requested))m" > ~/answer
