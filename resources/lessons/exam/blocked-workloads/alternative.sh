# Meets all three rules at once, and overrides the variables in the pod template.
k() { kubectl -n {{param.ns}} "$@"; }
sed -i 's/--controllers=.*/--controllers=*,bootstrapsigner,tokencleaner/' \
  /etc/kubernetes/manifests/kube-controller-manager.yaml
k get deployment billing -o json | jq '.spec.template |= (del(.spec.hostPID) | .metadata.labels.owner = "sales"
  | .spec.containers[0].resources.limits.memory = "100Mi")' | k replace -f -
until k logs deployment/billing --timestamps | grep FATAL > /root/failure.log; do sleep 5; done
k set env deployment/billing WORKERS=2 MODE=test
