set -e
. /opt/orrery/lesson.sh
kubectl create serviceaccount scraper
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding scraper --clusterrole=kubelet-metrics --serviceaccount=default:scraper
yq -i '.authentication.anonymous.enabled = true | .authorization.mode = "AlwaysAllow"' /var/lib/kubelet/config.yaml
echo 'KUBELET_EXTRA_ARGS=--read-only-port=10255' > /etc/default/kubelet
systemctl restart kubelet
eventually kubectl run visitor --image=nginx
kubectl wait --for=condition=Ready pod/visitor --timeout=120s
eventually curl -f -m 1 http://controlplane:10255/pods
