kubectl create role service-lister --verb=get --resource=services
