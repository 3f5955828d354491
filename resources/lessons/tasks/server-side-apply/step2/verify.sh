. /opt/orrery/lesson.sh
managers=$(kubectl get deployment web --show-managed-fields -o json | jq -c '[.metadata.managedFields[] | select(tojson | contains("\"f:image\""))]')
owns_image() {
  jq -e 'any(.[]; .operation == "Apply")' <<< "$managers" ||
    found "The manager of the image is $(jq -r 'map(.manager) | join(", ")' <<< "$managers"). Only a server-side apply makes it yours"
}
check 'web has the image nginx:1.27' \
  saying 'Deployment web has the image \(.spec.template.spec.containers[0].image)' \
  equals nginx:1.27 deployment/web '.spec.template.spec.containers[0].image'
check 'Your apply manages the image' owns_image
check 'web has 3 ready, up-to-date replicas' rolled_out deployment/web 3
