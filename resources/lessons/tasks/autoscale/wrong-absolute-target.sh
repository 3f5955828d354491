kubectl autoscale deployment encoder --min=1 --max=3 --cpu=60m
