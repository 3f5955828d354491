set -e
. /opt/orrery/lesson.sh
k='kubectl -n {{param.ns}}'
kubectl create namespace {{param.ns}}
kubectl create namespace front
kubectl create namespace data
server() {
  eventually kubectl -n $1 run $2 --image=busybox -l app=$3 -- sh -c \
    'hostname > /tmp/index.html; for port in 5432 8080 9090; do httpd -p $port -h /tmp; done; sleep infinity'
}
server front web web
server front monitor monitor
server {{param.ns}} api api
server {{param.ns}} batch batch
server data db db
server default stray api
$k expose pod api --port=80 --target-port=8080
kubectl -n data expose pod db --port=5432
# policy NAMESPACE NAME SPEC
policy() {
  kubectl -n $1 create -f - <<< "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: $2}, spec: {$3}}"
}
app() { echo "podSelector: {matchLabels: {app: $1}}"; }
space() { echo "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $1}}"; }
dns() { echo "{to: [{$(space kube-system), podSelector: {matchLabels: {k8s-app: $1}}}], ports: [{port: 53, protocol: $2}]}"; }
out='policyTypes: [Egress], egress'
for namespace in front {{param.ns}} data; do policy $namespace deny-all 'podSelector: {}, policyTypes: [Ingress, Egress]'; done
policy front dns "podSelector: {}, $out: [$(dns {{param.dns.label}} {{param.dns.protocol}})]"
policy {{param.ns}} dns "podSelector: {}, $out: [$(dns kube-dns UDP)]"
policy front to-api "podSelector: {}, $out: [{to: [{$(space {{param.ns}}), $(app api)}]}]"
policy {{param.ns}} from-web "$(app api), ingress: [{from: [{namespaceSelector: {matchLabels: {{{param.api.label}}}}, $(app web)}],
  ports: [{port: {{param.api.port}}}]}]"
policy {{param.ns}} to-db "$(app api), $out: [{to: [{$(app db)}], ports: [{port: 5432}]}]"
policy data from-api "$(app db), ingress: [{from: [{namespaceSelector: {}, $(app api)}], ports: [{port: 5432}]}]"
{{#hard}}
policy {{param.ns}} from-monitor "$(app monitor), ingress: [{from: [{$(space front), $(app monitor)}], ports: [{port: 9090}]}]"
{{/hard}}
for namespace in front {{param.ns}} data default; do kubectl -n $namespace wait --for=condition=Ready pods --all; done
remember networkpolicies '.items[*].spec' -A --field-selector=metadata.name=deny-all
for namespace in front {{param.ns}} data; do remember namespace/$namespace .metadata.labels; done
for object in front/pod/{web,monitor} {{param.ns}}/{pod/api,pod/batch,service/api} data/{pod,service}/db default/pod/stray; do
  remember ${object#*/} '.metadata.labels} {.spec.ports' -n ${object%%/*}
done
