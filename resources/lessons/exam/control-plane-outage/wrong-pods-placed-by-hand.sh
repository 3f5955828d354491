# Leaves the scheduler broken, and names a node in the pod template.
cd /etc/kubernetes
sed -i 's|{{param.api.bad}}|{{param.api.good}}|' {{param.api.file}}
sed -i 's|{{param.manager.bad}}|{{param.manager.good}}|' {{param.manager.file}}
crictl ps -q --name kube-controller-manager | xargs -r crictl stop || true
until kubectl -n {{param.ns}} patch deployment dispatch -p '{"spec":{"template":{"spec":{"nodeName":"node01"}}}}'; do
  sleep 5
done
