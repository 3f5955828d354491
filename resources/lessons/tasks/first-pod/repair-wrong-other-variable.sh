kubectl run db --image=postgres:18 --env=PASSWORD=letmein
