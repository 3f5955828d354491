helm upgrade web orrery/nginx --version 1.0.0 -n site --reuse-values --set replicaCount=3,image.tag=1.29
