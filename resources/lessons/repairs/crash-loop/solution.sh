# The log names the misspelt directive. This makes the change that you would make in kubectl edit.
kubectl -n shop get configmap site -o yaml | sed 's/listne/listen/' | kubectl replace -f -
# New pods start at once. The old ones would wait for their back-off.
kubectl -n shop rollout restart deployment/storefront
