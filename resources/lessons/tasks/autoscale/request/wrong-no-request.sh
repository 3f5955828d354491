# The request defaults to the limit of 200m.
kubectl autoscale deployment encoder --min=1 --max=3 --cpu=60%
