k='kubectl -n {{param.ns}}'
# {{param.obstacle.short}}.
kubectl {{param.obstacle.fix}}
# Nothing recreates a pod without a controller, so save it before the drain.
$k get pod console -o json | jq '.metadata |= {name, labels} | del(.spec.nodeName, .status)' > console.json
{{#hard}}
# A drain leaves static pods alone, and the reset deletes their manifests.
ssh node01 cat /etc/kubernetes/manifests/meter.yaml | ssh node02 'cat > /etc/kubernetes/manifests/meter.yaml'
{{/hard}}
kubectl drain node01 --ignore-daemonsets --delete-emptydir-data --force
$k create -f console.json
ssh node01 kubeadm reset -f
{{#hard}}
# The reset does neither of these.
ssh node01 'rm -f /etc/cni/net.d/*; systemctl disable kubelet'
{{/hard}}
kubectl delete node node01
