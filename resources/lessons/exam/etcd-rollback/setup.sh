set -e
. /opt/orrery/lesson.sh
ns={{param.ns}}
mkdir -p /var/backups/etcd
backup() {
  etcdctl snapshot save /var/backups/etcd/$1.db
}
kubectl create namespace $ns
kubectl -n $ns create deployment rates --image=nginx --replicas=2
kubectl -n $ns create configmap table --from-literal=edition=spring
kubectl -n $ns rollout status deployment/rates
backup {{param.backups.early}}
kubectl -n $ns patch configmap table -p '{"data": {"edition": "summer"}}'
backup {{param.backups.right}}
remember configmap/table '.metadata.uid} {.data' -n $ns
remember deployment/rates .metadata.uid -n $ns
revision=$(kubectl -n $ns create configmap cleanup-lock -o 'jsonpath={.metadata.resourceVersion}')
echo "Last revision before the deletion: $revision" > /root/incident.txt
kubectl delete namespace $ns
backup {{param.backups.late}}
touch /var/backups/etcd/*
kubectl create configmap hotfix --from-literal=ticket="$(uuidgen)" -o 'jsonpath={.metadata.uid}' > /opt/orrery/hotfix-uid
remember configmap/hotfix .data
forget_history
