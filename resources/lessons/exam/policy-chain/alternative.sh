# Adds correct policies, and deletes only the one that allows too much.
peer() { echo "[{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $1}}, podSelector: {matchLabels: {$2}}}]"; }
policy() {
  kubectl -n $1 create -f - <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $2},
    spec: {podSelector: {matchLabels: {app: $2}}, $3}}"
}
kubectl -n data delete networkpolicy from-api
policy front web "egress: [{to: $(peer kube-system 'k8s-app: kube-dns'), ports: [{port: 53, protocol: UDP}]}]"
policy {{param.ns}} api "egress: [{to: $(peer data 'app: db'), ports: [{port: 5432}]}], ingress: [
  {from: $(peer front 'app: web'), ports: [{port: 8080}]}, {from: $(peer front 'app: monitor'), ports: [{port: 9090}]}]"
policy data db "ingress: [{from: $(peer {{param.ns}} 'app: api'), ports: [{port: 5432}]}]"
