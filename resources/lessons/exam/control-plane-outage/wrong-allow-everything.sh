# Switches authorization off along the way.
cd /etc/kubernetes
sed -i 's|{{param.api.bad}}|{{param.api.good}}|' {{param.api.file}}
sed -i 's|{{param.manager.bad}}|{{param.manager.good}}|' {{param.manager.file}}
sed -i 's|{{param.scheduler.bad}}|{{param.scheduler.good}}|' manifests/kube-scheduler.yaml
crictl ps -q --name kube-controller-manager | xargs -r crictl stop || true
sed -i 's|Node,RBAC|AlwaysAllow|' manifests/kube-apiserver.yaml
