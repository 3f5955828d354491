set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl -n {{param.ns}} create deployment dispatch --image=nginx
kubectl -n {{param.ns}} rollout status deployment/dispatch
remember deployment/dispatch .metadata.uid -n {{param.ns}}
remember deployment/dispatch .spec.template.spec -n {{param.ns}}
cd /etc/kubernetes
{{#hard}}
sed -i 's|{{param.scheduler.good}}|{{param.scheduler.bad}}|' manifests/kube-scheduler.yaml
{{/hard}}
sed -i 's|{{param.manager.good}}|{{param.manager.bad}}|' {{param.manager.file}}
crictl ps -q --name kube-controller-manager | xargs -r crictl stop || true
sleep 5
kubectl -n {{param.ns}} scale deployment dispatch --replicas={{param.replicas}}
sed -i 's|{{param.api.good}}|{{param.api.bad}}|' {{param.api.file}}
eventually not kubectl get namespace default --request-timeout=2s
