# Gets the scheduler working with the credentials of the administrator.
set -e
cd /etc/kubernetes
sed -i 's|{{param.api.bad}}|{{param.api.good}}|' {{param.api.file}}
sed -i 's|{{param.manager.bad}}|{{param.manager.good}}|' {{param.manager.file}}
sed -i 's|{{param.scheduler.bad}}|{{param.scheduler.good}}|' manifests/kube-scheduler.yaml
cp admin.conf scheduler.conf
mv manifests/kube-controller-manager.yaml /tmp/
sleep 25
mv /tmp/kube-controller-manager.yaml manifests/
systemctl restart kubelet
for i in $(seq 100); do kubectl get --raw /readyz --request-timeout=2s && break; sleep 3; done
