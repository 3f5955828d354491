. /opt/orrery/lesson.sh
applied=$(kubectl get deployment web --show-managed-fields -o json | jq -c '[.metadata.managedFields[] | select(.operation == "Apply")]')
left_out() {
  local line
  ! line=$(grep -m1 '^ *replicas:' web.yaml) || found "The saved web.yaml has the line $(xargs <<< "$line")"
}
released() {
  saying 'Deployment web has the image \(.spec.template.spec.containers[0].image). Apply the file with --server-side' \
    equals nginx:1.27 deployment/web '.spec.template.spec.containers[0].image' &&
    { [[ $applied == *'"f:image"'* ]] || found 'Another command set the image of web. Apply the file with --server-side'; }
}
kept() {
  saying 'Deployment web has replicas: \(.spec.replicas). Put the count back with kubectl scale deployment web --replicas=3' \
    equals 3 deployment/web .spec.replicas && rolled_out deployment/web 3
}
check 'web.yaml leaves replicas out' left_out
check 'Server-side apply has set nginx:1.27' released
check 'The replicas of web are ready and up to date' kept
