set -e
kubectl create namespace shop
kubectl -n shop create secret generic payment-key --from-literal=key=practice-4471
kubectl apply -f /root/team-lead.yaml
kubectl -n shop create rolebinding team-lead --role=team-lead --user=sam
kubectl -n shop create role debugging --verb=get --resource=secrets
kubectl -n shop create rolebinding debugging --role=debugging --user=sam
