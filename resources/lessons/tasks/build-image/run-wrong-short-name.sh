kubectl create deployment site --image=site:1.0 --replicas=2
