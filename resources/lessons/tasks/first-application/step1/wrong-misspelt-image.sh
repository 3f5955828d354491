kubectl create deployment hello --image=ngnix:1.27 --replicas=2
