goal: Autoscale Deployment `<name>` from 2 to <count> replicas, with a CPU target of <percent>%.
command: kubectl autoscale
level: 2
topics: [cka/autoscaling]
view: controllers
values:
  percent: ['50', '60', '70']
setup: |
  deployment <name>
  kubectl set resources deployment/<name> --requests=cpu=50m
check: conforms hpa 'must(.items != []; "has no autoscaler"), (.items[-1].spec | want("the target"; .scaleTargetRef | "\(.kind) \(.name)"; "Deployment <name>"), want(.minReplicas; 2), want(.maxReplicas; <count>), want("the CPU target"; .metrics[0].resource | select(.name == "cpu").target.averageUtilization; <percent>))'
answer: kubectl autoscale deploy <name> --min=2 --max=<count> --cpu=<percent>%
note: The target is a percentage of the pods' CPU requests, so the pods must have CPU requests.
alternative: kubectl autoscale deployment/<name> --name <other> --min 2 --max <count> --cpu-percent <percent>
nearMiss: kubectl autoscale deploy <name> --min=2 --max=<count>
