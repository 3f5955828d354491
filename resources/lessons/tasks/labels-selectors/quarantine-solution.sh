# The pod no longer matches env=prod. The ReplicaSet releases it and, one pod short, creates another.
kubectl label pods -l state=suspect env=quarantine --overwrite
