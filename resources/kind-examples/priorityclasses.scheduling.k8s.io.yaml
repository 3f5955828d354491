# Puts the pods that name it in priorityClassName first in the scheduler's queue.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: example-priority
value: 1000 # A pod without a class normally has 0.
preemptionPolicy: Never # Without this, its pods may evict pods of lower priority.
description: For work that should not wait.
