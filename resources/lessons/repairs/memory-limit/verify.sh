. /opt/orrery/lesson.sh
# Read from the pod, since a limit can also come from a LimitRange, or be the whole pod's.
limit=$(kubectl -n shop get pods -l app=storefront -o json |
  jq -r '.items[0].spec | .containers[0].resources.limits.memory // .resources.limits.memory // ""')
container='.spec.template.spec.containers[0]'
check 'Deployment storefront has 1 ready, up-to-date replica' rolled_out deployment/storefront 1 -n shop
check 'The pod has stayed up for 10 seconds' saying 'No pod has been running for that long' \
  equals 1 deployment/storefront .status.availableReplicas -n shop
guard 'The pod can never use more than 512 MiB' \
  saying 'It may use \(if . == "" then "all the memory of its node" else . end)' between 1 512Mi "$limit"
guard 'The command is unchanged' \
  saying 'The container runs: \(.spec.template.spec.containers[0] | .command + .args // [] | join(" ") | words)' \
  equals 'stress --vm 1 --vm-bytes 150M --vm-hang 0' \
  deployment/storefront "$container.command[*]}{$container.args" -n shop
guard 'The pod counts as available only after it has stayed up' \
  saying 'It counts as available after \(if . == "" then 0 else . end) seconds' \
  between 10 3600 "$(field deployment/storefront .spec.minReadySeconds -n shop)"
