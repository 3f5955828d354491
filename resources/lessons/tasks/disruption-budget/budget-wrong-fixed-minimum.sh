kubectl create poddisruptionbudget web --selector=component=web --min-available=2
