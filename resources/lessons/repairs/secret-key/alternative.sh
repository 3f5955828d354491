# Gives the Secret the key that the pods ask for. The kubelet retries by itself.
value=$(kubectl -n shop get secret database -o 'jsonpath={.data.password}')
kubectl -n shop patch secret database -p "{\"data\": {\"db-password\": \"$value\"}}"
