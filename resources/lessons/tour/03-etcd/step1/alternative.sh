kubectl create configmap greeting --from-literal=text=hello
echo "revision $(kubectl get configmap greeting -o jsonpath='{.metadata.resourceVersion}')" > ~/answer
kubectl label configmap greeting seen=yes
