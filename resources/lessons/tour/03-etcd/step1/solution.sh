kubectl create configmap greeting --from-literal=text=hello
etcdctl get /registry/configmaps/default/greeting
kubectl get configmap greeting --no-headers -o custom-columns=:.metadata.resourceVersion > ~/answer
