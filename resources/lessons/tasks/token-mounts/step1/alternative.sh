kubectl -n shop get serviceaccount default -o json | jq '.automountServiceAccountToken = false' | kubectl replace -f -
