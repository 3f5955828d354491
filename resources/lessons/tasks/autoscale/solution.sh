# Utilization is a percentage of the request.
kubectl set resources deployment encoder --requests=cpu=100m
# The autoscaler acts once the new pod has metrics, which takes about a minute.
kubectl autoscale deployment encoder --min=1 --max=3 --cpu=60%
