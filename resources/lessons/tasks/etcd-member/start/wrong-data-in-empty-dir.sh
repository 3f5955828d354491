# Keeps the data in an emptyDir, so the member is lost with its pod.
set -e
scp controlplane-3:/root/etcd.yaml /tmp/etcd.yaml
kubectl patch --local -f /tmp/etcd.yaml -o yaml -p '{"spec":{"volumes":[{"name":"etcd-data","hostPath":null,"emptyDir":{}}]}}' > /tmp/new.yaml
scp /tmp/new.yaml controlplane-3:/etc/kubernetes/manifests/etcd.yaml
