kubectl -n billing patch job export -p '{"spec": {"suspend": true}}'
sleep 10
kubectl -n billing patch job export -p '{"spec": {"suspend": false}}'
