. /opt/orrery/lesson.sh

# gpus: prints how many containers of train see exactly one GPU, and how many different GPUs those are.
gpus() {
  local pod
  for pod in $(kubectl get pods -l app=train --field-selector status.phase=Running -o name); do
    echo $(kubectl exec "$pod" -- env | grep -E '^GPU_DEVICE_[0-9]+=')
  done | awk 'NF == 1 { pods++; if (!seen[$1]++) gpus++ } END { print pods + 0, gpus + 0 }'
}
# using CONTAINERS GPUS
using() {
  saying '\(split(" ") | map(tonumber) as [$containers, $gpus] |
    if $containers == 0 then "No running container has exactly one GPU"
    elif $containers == 1 then "Only one running container has exactly one GPU"
    elif $gpus == 1 then "\($containers) containers share one GPU"
    else "\($containers) containers use \($gpus) different GPUs" end)' prints "^$1 $2\$" gpus
}
# claims FIELD NAME: an entry of the pod template's resourceClaims has this value.
claims() {
  conforms deployment/train 'pod.resourceClaims | must(.; "has no `resourceClaims` in its pod template yet"),
    must(any(.[]; .'"$1"' == "'"$2"'"); "has the resourceClaims \(shown). It needs '"$1: $2"'")'
}
