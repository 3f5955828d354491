kubectl -n shop patch deployment web -p '{"spec": {"template": {"spec": {"automountServiceAccountToken": false}}}}'
kubectl -n shop get serviceaccount default -o json | jq '.automountServiceAccountToken = false' | kubectl replace -f -
