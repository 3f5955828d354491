# A headless Service has no address of its own. DNS answers with the pods' addresses.
kubectl create service clusterip store --clusterip=None --tcp=6379
