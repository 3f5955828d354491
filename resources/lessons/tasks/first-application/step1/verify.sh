. /opt/orrery/application.sh
replicas() {
  deployed && saying "$app asks for \\(.spec.replicas). Correct that with kubectl scale deployment $app --replicas=2" \
    equals 2 "deployment/$app" .spec.replicas && rolled_out "deployment/$app" 2
}
check 'Your Deployment uses nginx:1.27' has_image nginx:1.27 "Remove it with kubectl delete deployment $app, and create it again"
check 'It has 2 ready pods' replicas
