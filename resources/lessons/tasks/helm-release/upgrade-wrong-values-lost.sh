helm upgrade web orrery/nginx --version 1.1.0 -n site --set replicaCount=3
