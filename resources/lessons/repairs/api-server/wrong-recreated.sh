# A Deployment of the same name is not the one that had to be kept.
. /opt/orrery/lesson.sh
sed -i '/--etcd-servers=/s|:8080|:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml
eventually kubectl -n shop delete deployment storefront --request-timeout=3s
kubectl -n shop create deployment storefront --image=nginx --replicas=2
