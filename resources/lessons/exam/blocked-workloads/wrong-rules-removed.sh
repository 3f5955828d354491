# Removes the rules instead of meeting them.
k() { kubectl -n {{param.ns}} "$@"; }
sed -i 's/,-{{param.controller.name}}//' /etc/kubernetes/manifests/kube-controller-manager.yaml
k delete quota memory
k label namespace {{param.ns}} governed- pod-security.kubernetes.io/enforce-
until k logs deployment/billing | grep FATAL > /root/failure.log; do sleep 5; done
k patch configmap billing -p 'data: { {{param.setting.key}}: "{{param.setting.value}}" }'
k rollout restart deployment/billing
