kubectl get deployment checkout -o json | jq '.spec.template.spec.priorityClassName = "critical"' |
  kubectl replace --force -f -
