kubectl create service clusterip store --tcp=6379
