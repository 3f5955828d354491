# "/*" makes the path a Prefix. The port is the Service's.
kubectl create ingress docs --class=nginx --rule='docs.example/*=docs:8080'
