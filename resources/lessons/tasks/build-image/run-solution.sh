kubectl create deployment site --image=localhost:5000/site:1.0 --replicas=2
