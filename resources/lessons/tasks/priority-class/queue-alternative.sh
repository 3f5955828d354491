kubectl get deployment reports -o json | jq '.spec.template.spec.priorityClassName = "next-in-line"' |
  kubectl replace --force -f -
sleep 15
