kubectl scale deployment train --replicas=3
