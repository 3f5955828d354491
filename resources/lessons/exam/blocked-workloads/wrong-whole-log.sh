# Saves every line.
k() { kubectl -n {{param.ns}} "$@"; }
sed -i 's/,-{{param.controller.name}}//' /etc/kubernetes/manifests/kube-controller-manager.yaml
k patch deployment billing -p 'spec: {template: { {{param.admission.patch}} }}'
until k logs deployment/billing > /root/failure.log && grep FATAL /root/failure.log; do sleep 5; done
k patch configmap billing -p 'data: { {{param.setting.key}}: "{{param.setting.value}}" }'
k rollout restart deployment/billing
