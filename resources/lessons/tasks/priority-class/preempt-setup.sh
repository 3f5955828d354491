set -e
. /opt/orrery/lesson.sh
deploy() {
  kubectl create deployment "$1" --image=nginx --replicas="$2" --dry-run=client -o json |
    jq '.spec.template.spec.containers[0].resources.requests.cpu = "1100m"' | kubectl create -f -
}
deploy batch 3
kubectl rollout status deployment/batch
deploy checkout 1
remember deployment/batch '.metadata.uid} {.spec'
remember nodes '.items[*].spec.taints} {.items[*].status.allocatable.cpu'
