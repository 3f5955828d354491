version=$(kubectl get configmap light -o jsonpath='{.metadata.resourceVersion}')
for c in red amber green; do kubectl label configmap light colour=$c --overwrite; done
./watch.sh $version | tee events.txt
