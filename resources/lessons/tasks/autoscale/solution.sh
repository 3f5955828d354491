# The autoscaler acts once the new pod has metrics, which takes about a minute.
kubectl autoscale deployment encoder --min=1 --max=3 --cpu=60%
