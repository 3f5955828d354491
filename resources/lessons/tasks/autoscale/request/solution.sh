# Utilization is a percentage of the request.
kubectl set resources deployment encoder --requests=cpu=100m
