set -e
. /opt/orrery/lesson.sh
kubectl create namespace {{param.ns}}
kubectl create namespace books
kubectl create namespace records
{{#hard}}
kubectl label namespace records audit=true
{{/hard}}
# server NAMESPACE NAME APP SPEC
server() {
  eventually kubectl -n $1 run $2 --image=busybox -l app=$3 --overrides="{\"spec\": {${4:-\"nodeName\": \"controlplane\"}}}" -- sh -c \
    'echo up > /tmp/index.html; for port in 7000 8080 8443 9000 9250 9500 9501; do httpd -p $port -h /tmp; done; sleep infinity'
}
server {{param.ns}} payout payout
server {{param.ns}} clerk clerk
server books ledger ledger
server books drafts drafts
server records copy ledger
server default bank bank '"nodeName": "node01", "hostNetwork": true'
for namespace in {{param.ns}} books records default; do kubectl -n $namespace wait --for=condition=Ready pods --all; done
for namespace in {{param.ns}} books records; do remember namespace/$namespace .metadata.labels; done
for pod in {{param.ns}}/{payout,clerk} books/{ledger,drafts} records/copy; do
  remember pod/${pod#*/} .metadata.labels -n ${pod%/*}
done
