kubectl cordon node01
kubectl scale deployment train --replicas=3
