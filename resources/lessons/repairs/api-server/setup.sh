set -e
. /opt/orrery/lesson.sh
kubectl create namespace shop
kubectl -n shop create deployment storefront --image=nginx --replicas=2
kubectl -n shop rollout status deployment/storefront
remember deployment/storefront .metadata.uid -n shop
sed -i '/--etcd-servers=/s|:2379|:8080|' /etc/kubernetes/manifests/kube-apiserver.yaml
eventually not kubectl get namespace shop --request-timeout=2s
