kubectl create role service-lister --verb=list --resource=services
