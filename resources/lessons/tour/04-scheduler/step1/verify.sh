. /opt/orrery/lesson.sh
check 'Pod nginx is unschedulable' \
  saying '\(if .spec.nodeName then "It was given the node " + .spec.nodeName else "The scheduler has not looked at it yet" end)' \
  satisfies pod/nginx 'any(.status.conditions[]?; .reason == "Unschedulable")'
read -r left cores <<< "$(kubectl describe node node01 --request-timeout=3s 2>/dev/null | awk '
  function millis(amount) { return amount ~ /m$/ ? amount + 0 : amount * 1000 }
  $1 == "cpu:" { total = millis($2) } $1 == "cpu" { left = total - millis($2); print left, left / 1000 }')"
check 'You named the CPU that is left' answered "(${left:-^$}( ?m| millicores)?|${cores/./[.,]}0*( cores?)?)( cpus?)?" \
  'Read the CPU figure beside the bars of node01'
