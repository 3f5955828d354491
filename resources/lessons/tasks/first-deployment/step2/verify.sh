. /opt/orrery/lesson.sh
deleted() {
  happened '^api .* delete pods default/api-' ||
    found "No pod of api has been deleted yet. The command needs a pod's whole name, such as $(pods_of api | head -1 | grep . || echo api-…)."
}
replaced() {
  kubectl get deployment api ||
    found 'The Deployment api is gone, and its pods with it. Create it again, with 3 replicas of httpd:2.4.' || return
  rolled_out deployment/api 3
}
check 'You have deleted a pod of api' deleted
check 'api has 3 ready replicas' replaced
