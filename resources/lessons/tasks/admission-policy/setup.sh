set -e
. /opt/orrery/lesson.sh
for namespace in finance people edge; do kubectl create namespace $namespace; done
kubectl label namespace finance people exposure=internal
eventually kubectl -n finance run ledger --image=hashicorp/http-echo -l app=ledger -- '-text=all account balances'
kubectl -n finance create service nodeport ledger --tcp=80:5678 --node-port=30432
kubectl -n people create service clusterip directory --tcp=80
eventually curl -f -m 1 controlplane:30432
kubectl apply -f /root/policy.yaml
