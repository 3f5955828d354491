kubectl create service clusterip my-site-2 --tcp=80:80
