set -e
. /opt/orrery/lesson.sh
kubectl create deployment batch --image=nginx --replicas=3 --dry-run=client -o json |
  jq '.spec.template.spec.containers[0].resources.requests.cpu = "1100m"' | kubectl create -f -
kubectl rollout status deployment/batch
kubectl apply -f checkout.yaml
remember deployment/batch '.metadata.uid} {.spec'
remember nodes '.items[*].spec.taints} {.items[*].status.allocatable.cpu'
