cd /etc/kubernetes
# {{param.api.cause}}.
sed -i 's|{{param.api.bad}}|{{param.api.good}}|' {{param.api.file}}
# {{param.manager.cause}}.
sed -i 's|{{param.manager.bad}}|{{param.manager.good}}|' {{param.manager.file}}
{{#hard}}
# {{param.scheduler.cause}}.
sed -i 's|{{param.scheduler.bad}}|{{param.scheduler.good}}|' manifests/kube-scheduler.yaml
{{/hard}}
# The kubelet acts on a changed manifest. A changed kubeconfig takes effect only when the container restarts.
crictl ps -q --name kube-controller-manager | xargs -r crictl stop || true
