set -e
. /opt/orrery/lesson.sh
eventually kubectl get --raw /readyz --request-timeout=2s
kubectl create namespace staff
for name in ana ben cho dev eli; do kubectl -n staff create serviceaccount $name; done
kubectl -n shop create secret generic mail-key --from-literal=key=practice-9024
kubectl -n shop create role mail --verb=get --resource=secrets --resource-name=mail-key
kubectl -n shop create rolebinding owners --clusterrole=admin --serviceaccount=staff:ana
kubectl -n staff create role support --verb=impersonate --resource=serviceaccounts
kubectl -n staff create rolebinding support --role=support --serviceaccount=staff:eli
sleep 2
as() {
  kubectl --kubeconfig /dev/null --server https://controlplane:6443 --certificate-authority /etc/kubernetes/pki/ca.crt \
    --token "$(kubectl -n staff create token "$1")" -n shop "${@:2}"
  sleep 2
}
ana=--as=system:serviceaccount:staff:ana
as ben get secret payment-key || true
as ana create rolebinding mail --role=mail --serviceaccount=staff:cho
as cho get secret mail-key
as dev get secret payment-key || true
as eli $ana create rolebinding cache-warmup --clusterrole=edit --serviceaccount=staff:dev
as cho get secret payment-key || true
as dev get secret payment-key
as ben get secret payment-key || true
as eli $ana delete rolebinding cache-warmup
kubectl -n shop delete rolebinding owners
