# Gives a scenario's cluster what Killercoda's has, and scenarios therefore do not set up.
set -e

# The default storage class is called local-path.
kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
kubectl create -f - <<YAML
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-path
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
YAML

# Workers drain without --delete-emptydir-data, so metrics-server's emptyDir must not be on one.
if [ "$(kubectl get nodes -o name | wc -l)" -gt 1 ]; then
  old=$(kubectl -n kube-system get pods -l k8s-app=metrics-server -o name)
  kubectl -n kube-system patch deployment metrics-server -p '{"spec": {"template": {"spec": {
    "nodeSelector": {"node-role.kubernetes.io/control-plane": ""},
    "tolerations": [{"key": "node-role.kubernetes.io/control-plane", "operator": "Exists"}]}}}}'
  kubectl -n kube-system rollout status deployment/metrics-server --timeout=120s
  kubectl -n kube-system wait --for=delete $old --timeout=120s
fi

# Scripts put a port into this URL.
mkdir -p /etc/killercoda
echo http://controlplane:PORT > /etc/killercoda/host
