k() { kubectl -n {{param.ns}} "$@"; }
# A leading minus in --controllers switches a controller off.
sed -i 's/,-{{param.controller.name}}//' /etc/kubernetes/manifests/kube-controller-manager.yaml
# {{param.admission.cause}}.
k patch deployment billing -p 'spec: {template: { {{param.admission.patch}} }}'
{{#hard}}
until k logs deployment/billing | grep FATAL > /root/failure.log; do sleep 5; done
{{/hard}}
# {{param.setting.cause}}. A container reads its variables when it starts.
k patch configmap billing -p 'data: { {{param.setting.key}}: "{{param.setting.value}}" }'
k rollout restart deployment/billing
