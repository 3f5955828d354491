set -e
. /opt/orrery/lesson.sh
kubectl apply -f /root/status.yaml
kubectl expose deployment status --port=8080
kubectl rollout status deployment/status
remember deployment/status '.spec.template.spec.containers[*].image} {.spec.template.spec.containers[*].command'
eventually responds status 8080
