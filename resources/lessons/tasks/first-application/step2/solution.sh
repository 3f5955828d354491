# Use your own name in place of hello.
# --cluster-ip is optional. It chooses the address that the next solution calls.
kubectl expose deployment hello --port=80 --cluster-ip=10.96.0.80
