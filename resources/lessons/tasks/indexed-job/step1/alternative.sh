sed -i 's/^spec:/spec:\n  completionMode: Indexed\n  parallelism: 2/' convert.yaml
kubectl delete job convert
kubectl apply -f convert.yaml
